package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Source;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the link or the form of an HTML page from which a request took a value. */
final class PageSources {
    private static final int MAX_PAGES = 20;

    private final CallGraph graph;

    /** Has seen the whole recording, and so knows the creations that come after a request. */
    private final Optional<PageSources> firstPass;

    /** Where each id was first found in a page, by its noun and value. All requests about one item take it from there. */
    private final Map<List<String>, Link> links = new LinkedHashMap<>();

    private record Link(Call page, Object capture, Optional<Call> creation) {}

    PageSources(CallGraph graph, Optional<PageSources> firstPass) {
        this.graph = graph;
        this.firstPass = firstPass;
    }

    Optional<Source> ofArgument(Call call, String noun, Call.Argument argument) {
        return inPages(call, noun, argument.value(), Optional.of(link(call, argument)));
    }

    Optional<Source> ofField(Call call, String noun, Leaf field, boolean isId) {
        // A link's query, a hidden input, or the first option of a menu.
        String regex =
                "(?:[?&;]%1$s=|name=\"%1$s\"(?s:.){0,300}?value=\")([\\w-]+)".formatted(Captures.quoted(field.name()));
        // Links to other scripts may stand in other lists of the page.
        String link = call.path().replaceFirst(".*/", "") + "?" + field.name() + "=";
        if (pages(call).stream()
                .anyMatch(page -> page.exchange().response().text().contains(link + field.text()))) {
            regex = Captures.quoted(link) + "([\\w-]+)";
        }
        return inPages(call, noun, field.text(), isId ? Optional.of(regex) : Optional.empty());
    }

    /** Matches the links and forms of a page that lead to the same operation. */
    private static String link(Call call, Call.Argument argument) {
        String rest = call.path()
                .substring(call.path().indexOf("{" + argument.name() + "}")
                        + argument.name().length()
                        + 2);
        String before = call.path().substring(0, call.path().indexOf("{" + argument.name() + "}"));
        return Captures.linkLike(before.replaceAll(".*[/}](?=.)|/$", ""), argument.value(), rest.split("\\{", 2)[0]);
    }

    /** A value of an item that the user has left unchanged in the form that edits it. */
    Optional<Source> prefilled(Call call, Leaf field) {
        if (field.text().contains("//" + call.exchange().host())) {
            // The address to return to comes from the header Referer, which clients do not send.
            return Optional.empty();
        }
        return lastPage(call)
                .filter(page -> !call.exchange().isRead()
                        && !(page.arguments().isEmpty()
                                && page.exchange().query().isEmpty()))
                .flatMap(page -> Captures.input(page.exchange().response(), field.name()::equals, field.text())
                        .map(capture -> graph.response(call, page, capture, Optional.empty())));
    }

    /** Whether the form has the value in a hidden input, a button or a menu, so that the user has not typed it. */
    boolean isPreset(Call call, Leaf field) {
        return pages(call).stream()
                .flatMap(page -> page.exchange().response().controls().stream())
                .anyMatch(control -> control.isPreset() && control.name().equals(field.name()));
    }

    /** The input of the form that the user has sent. */
    Optional<Source> inForm(Call call, Leaf field) {
        List<Call> pages = pages(call).stream()
                .filter(page -> page.exchange().isPage())
                // All pages of a session may have one token, and that of another item would need its set-up.
                .sorted(Comparator.comparing(page -> !call.arguments().containsAll(page.arguments())))
                .toList();
        for (Call page : pages) {
            Optional<Object> capture = Captures.input(page.exchange().response(), field.name()::equals, field.text());
            if (capture.isPresent()) {
                return Optional.of(graph.response(call, page, capture.get(), Optional.empty()));
            }
        }
        return lostPage(call)
                .filter(page -> Names.isCsrf(field.name()))
                .map(page -> graph.response(call, page, Captures.variable("html", field.name()), Optional.empty()));
    }

    /** The last pages that the request can depend on, the oldest first. */
    private List<Call> pages(Call call) {
        List<Call> pages = graph.calls()
                .filter(each -> each.exchange().response().type().contains("html"))
                .toList();
        return pages.stream()
                .skip(Math.max(0, pages.size() - MAX_PAGES))
                .filter(page -> graph.canPrecede(page, call))
                .toList();
    }

    /** @param regex matches the places of a page that lead to this very request */
    private Optional<Source> inPages(Call call, String noun, String value, Optional<String> regex) {
        List<String> item = List.of(noun, value);
        Optional<Link> link = Optional.ofNullable(links.get(item))
                .filter(known -> Stream.concat(Stream.of(known.page), known.creation.stream())
                        .allMatch(each -> graph.canPrecede(each, call)))
                .or(() -> findLink(call, noun, value, regex));
        if (regex.isPresent() && link.flatMap(Link::creation).isEmpty()) {
            Optional<Link> fresh = firstPass.flatMap(whole -> whole.linkToNewItem(call, noun));
            link = fresh.isPresent() ? fresh : link;
        }
        link.ifPresent(found -> links.putIfAbsent(item, found));
        return link.map(found -> graph.response(call, found.page, found.capture, found.creation));
    }

    /** An item that each round creates is better than one that the recorded system happened to have. */
    private Optional<Link> linkToNewItem(Call call, String noun) {
        return links.entrySet().stream()
                .filter(link -> link.getKey().get(0).equals(noun))
                .map(Map.Entry::getValue)
                .filter(link -> link.creation
                                .filter(write -> write.noun().equals(noun) && graph.canPrecede(write, call))
                                .isPresent()
                        && graph.canPrecede(link.page, call))
                .findFirst();
    }

    private Optional<Link> findLink(Call call, String noun, String value, Optional<String> regex) {
        for (Call page : pages(call)) {
            String text = page.exchange().response().text();
            Optional<Object> capture = regex.flatMap(own -> Captures.firstOrLast(text, own, value))
                    .or(() -> Captures.link(text, noun, value));
            if (capture.isPresent()) {
                return Optional.of(new Link(page, capture.get(), graph.creation(page, call)));
            }
        }
        return lostPage(call)
                .flatMap(page -> regex.map(own -> new Link(page, Map.of("regex", own), graph.creation(page, call))));
    }

    /** The page from which the request came, if the browser has dropped its body, as it may when the user leaves it. */
    private Optional<Call> lostPage(Call call) {
        return lastPage(call).filter(page -> page.exchange().response().text().isEmpty());
    }

    private Optional<Call> lastPage(Call call) {
        return pages(call).stream().filter(page -> page.exchange().isPage()).reduce((earlier, later) -> later);
    }
}
