package dev.glomers.runner.report.serve;

import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.report.Assets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The data of {@code frame.jte}, the layout of all pages, with the directories above this one. */
public record PageFrame(String title, List<Breadcrumb> breadcrumbs) {
    private static final Assets ASSETS = Assets.SERVER;
    private static final String SCRIPT = ASSETS.script();
    private static final String POLICY = Response.policyFor(SCRIPT);

    public record Breadcrumb(String name, String address) {}

    /** @param names the path of the page in the archive */
    static PageFrame of(List<String> names) {
        List<Breadcrumb> breadcrumbs = new ArrayList<>();
        for (int depth = 1; depth < names.size(); depth++) {
            breadcrumbs.add(new Breadcrumb(names.get(depth - 1), address(names.subList(0, depth))));
        }
        return new PageFrame(names.get(names.size() - 1), breadcrumbs);
    }

    /** {@code /broadcast/20261123T103000Z/} */
    static String address(List<String> names) {
        return names.stream().map(name -> DirectoryName.encoded(name) + "/").collect(Collectors.joining("", "/", ""));
    }

    public String style() {
        return ASSETS.style();
    }

    /** The only script that browsers run on the page. */
    public String script() {
        return SCRIPT;
    }

    static Response page(String template, Object page) {
        return Response.page(Assets.render(template, page), POLICY);
    }
}
