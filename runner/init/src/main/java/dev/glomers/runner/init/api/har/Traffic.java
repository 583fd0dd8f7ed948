package dev.glomers.runner.init.api.har;

import dev.glomers.bench.client.http.HtmlPage;
import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.UrlText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the application's requests from those for assets and to third parties. */
final class Traffic {
    private static final int LONG_POLL_MILLIS = 10_000;
    private static final Pattern ASSET_TYPE =
            Pattern.compile("(image|font|audio|video)/.*|.*(script|css|wasm|font|manifest).*");
    private static final Pattern ASSET_PATH = Pattern.compile(
            "(?i).*\\.(m?js|[jt]sx?|vue|css|map|png|jpe?g|gif|svg|ico|webp|avif|woff2?|[ot]tf|eot|wasm|webmanifest)"
                    + "|.*/(assets|static|locales?|i18n)/.*\\.\\w+|.*/manifest\\.json");
    /** Development servers, proxies and libraries for push messages use these paths of the application's host. */
    private static final Pattern INFRASTRUCTURE =
            Pattern.compile("/(@vite|__vite|__webpack|_next/webpack|_vercel|cdn-cgi|socket\\.io|sockjs|\\.well-known)");

    private static final Pattern LOOPBACK = Pattern.compile("(.*\\.)?localhost|127\\.[\\d.]+|\\[::1]");
    /** Approximates the registered domain, as example.com or example.co.uk. */
    private static final Pattern DOMAIN =
            Pattern.compile("(?<![^.])[^.]++\\.((com?|org|net|ac|gov)\\.[a-z]{2}|[a-z]++)$");

    private Traffic() {}

    /**
     * The requests to the application's host. That is the one with the most kinds of writes on the site of the pages. If
     * that site gets no writes, it is an API elsewhere that the pages also read, which a tracker is not.
     */
    static List<Exchange> ofApplication(List<Exchange> all) {
        String site = pageSite(all);
        Map<String, List<Exchange>> byHost =
                all.stream().collect(Collectors.groupingBy(Exchange::host, LinkedHashMap::new, Collectors.toList()));
        Predicate<List<Exchange>> isOnSite =
                host -> site.isEmpty() || site(host.get(0).host()).equals(site);
        Predicate<List<Exchange>> isApi = host -> host.stream()
                .anyMatch(each -> each.isRead() && each.response().type().contains("json"));
        List<Exchange> main = byHost.values().stream()
                .filter(isOnSite.or(isApi))
                .max(Comparator.comparing((List<Exchange> host) -> kindsOfWrites(host) > 0)
                        .thenComparing(isOnSite::test)
                        .thenComparing(host -> isApi.test(host) || host.stream().anyMatch(Exchange::isPage))
                        .thenComparing(Traffic::kindsOfWrites)
                        .thenComparing(List::size))
                .orElse(List.of());
        if (main.isEmpty()) {
            return main;
        }
        // Tests start their server on a new port each time.
        String machine = machine(main.get(0).host());
        byHost.keySet().removeIf(host -> !machine(host).equals(machine));
        byHost.values().removeIf(host -> !host.equals(main) && isFrontEnd(host));
        return all.stream().filter(each -> byHost.containsKey(each.host())).toList();
    }

    private static boolean isFrontEnd(List<Exchange> host) {
        return kindsOfWrites(host) == 0 && host.stream().anyMatch(Exchange::isPage);
    }

    /** The site that most requests come from; empty if the recording does not show it. */
    private static String pageSite(List<Exchange> all) {
        Map<String, Long> counts = all.stream()
                .map(each -> each.isPage()
                        ? each.host()
                        : each.request().header("Referer").replaceAll("^\\w+://|/.*", ""))
                .filter(host -> !host.isEmpty())
                .collect(Collectors.groupingBy(Traffic::site, LinkedHashMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
    }

    /** The host without its port. */
    private static String machine(String host) {
        String name = host.replaceFirst(":\\d+$", "");
        return LOOPBACK.matcher(name).matches() ? "localhost" : name;
    }

    private static String site(String host) {
        String name = machine(host);
        Matcher domain = DOMAIN.matcher(name);
        return domain.find() ? domain.group() : name;
    }

    private static long kindsOfWrites(List<Exchange> exchanges) {
        return exchanges.stream()
                .filter(each -> !each.isRead() && each.hasSucceeded() && isAboutData(each))
                .map(Exchange::kind)
                .distinct()
                .count();
    }

    /** False for assets, preflights, and requests that wait for events. */
    static boolean isAboutData(Exchange exchange) {
        if (!exchange.method().matches("GET|POST|PUT|PATCH|DELETE")
                || INFRASTRUCTURE.matcher(exchange.path()).lookingAt()) {
            return false;
        }
        return !exchange.isRead() || !isAsset(exchange) && !isWaiting(exchange);
    }

    static boolean isAssetType(String mediaType) {
        return ASSET_TYPE.matcher(mediaType).matches();
    }

    private static boolean isAsset(Exchange read) {
        return isAssetType(read.response().type())
                || ASSET_PATH.matcher(read.path()).matches();
    }

    private static boolean isWaiting(Exchange read) {
        return read.status() == 101
                || read.response().type().equals("text/event-stream")
                || read.millis() > LONG_POLL_MILLIS;
    }

    /** Marks the links about an item that answer with JSON, as a button to subscribe may. Trying them shows which ones act. */
    static List<Exchange> withScriptedLinks(List<Exchange> exchanges) {
        Set<String> linked = new TreeSet<>();
        List<Exchange> marked = new ArrayList<>();
        Optional<Exchange> page = Optional.empty();
        for (Exchange each : exchanges) {
            boolean isLink = each.method().equals("GET")
                    && each.response().body().isObject()
                    && each.hasId()
                    && (linked.contains(UrlText.shape(each.path())) || linked.contains(siblings(each)));
            if (isLink && !each.query().isEmpty()) {
                linked.add(siblings(each));
            }
            marked.add(isLink ? each.asScriptedLink() : each);
            page = each.isPage() ? Optional.of(each) : page;
            // The response to such a link often has a new part of the page.
            Stream<String> texts = isLink
                    ? Leaf.all(each.response().body()).stream().map(Leaf::text)
                    : Stream.of(each.response().text());
            page.ifPresent(shown -> texts.filter(HtmlPage::isPage)
                    .flatMap(text -> HtmlPage.of(text).links().stream())
                    .forEach(link -> linked.add(UrlText.shape(shown.resolved(link)))));
        }
        return marked;
    }

    /** The same for the scripts of one directory that take the same parameters. */
    private static String siblings(Exchange link) {
        return link.resolved(".") + link.query().propertyNames();
    }

    /** The headers that the application's own code has set, and an {@code Accept} that may change the response. */
    static Map<String, String> ownHeaders(Exchange exchange) {
        Map<String, String> headers = new LinkedHashMap<>(exchange.request().headers());
        headers.keySet().removeIf(name -> !name.matches("[\\w-]+") || Names.isBrowserHeader(name));
        String accepted = exchange.request().header("Accept").split(",", 2)[0];
        if (accepted.matches("[\\w.+-]+/[ -~]+") && !accepted.equals(Body.JSON)) {
            headers.put("Accept", accepted);
        }
        return headers;
    }
}
