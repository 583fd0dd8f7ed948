package dev.glomers.runner.engine.image;

import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The proxies that curl and apt use, but not the JDK's client: {@code http_proxy}, {@code all_proxy} and so on, also in
 * capitals.
 */
public final class ProxySettings extends ProxySelector {
    private static final List<String> NAMES = List.of("http_proxy", "https_proxy", "all_proxy", "no_proxy");

    private final SortedMap<String, String> variables = new TreeMap<>();

    public ProxySettings(Map<String, String> environment) {
        for (String name : NAMES) {
            for (String each : List.of(name.toUpperCase(Locale.ROOT), name)) {
                String value = environment.getOrDefault(each, "").strip();
                if (!value.isEmpty()) {
                    variables.put(each, value);
                }
            }
        }
        // Reports wrong values now, and not during a download.
        proxies().forEach(this::address);
    }

    /** Docker knows these build arguments, and doesn't store them in the image. */
    SortedMap<String, String> buildArguments() {
        return new TreeMap<>(variables);
    }

    /** Whether a proxy is on this machine, where a container with its own network can't reach it. */
    boolean areLocal() {
        return proxies().map(this::address).anyMatch(ProxySettings::isLoopback);
    }

    /** For messages: {@code https_proxy=http://proxy:3128}, without passwords. */
    String described() {
        String set = proxies().map(name -> name + "=" + withoutPassword(name)).collect(Collectors.joining(", "));
        return set.isEmpty() ? "http_proxy and https_proxy are not set" : set;
    }

    private String withoutPassword(String name) {
        return variables.getOrDefault(name, "").replaceFirst("//[^/@]*@", "//***@");
    }

    private Stream<String> proxies() {
        return variables.keySet().stream().filter(name -> !name.equalsIgnoreCase("no_proxy"));
    }

    /** The proxy for an address; empty for a direct connection. */
    Optional<URI> proxy(URI target) {
        String exempt = name("no_proxy").map(variables::get).orElse("");
        return isLoopback(target) || Stream.of(exempt.split("[,\\s]+", -1)).anyMatch(each -> matches(each, target))
                ? Optional.empty()
                : name(target.getScheme() + "_proxy")
                        .or(() -> name("all_proxy"))
                        .map(this::address);
    }

    private Optional<String> name(String lowerCase) {
        return Stream.of(lowerCase, lowerCase.toUpperCase(Locale.ROOT))
                .filter(variables::containsKey)
                .findFirst();
    }

    private static boolean matches(String exempt, URI target) {
        String domain = exempt.toLowerCase(Locale.ROOT).replaceFirst("^\\*?\\.", "");
        String host = host(target).toLowerCase(Locale.ROOT);
        return !domain.isEmpty() && (domain.equals("*") || host.equals(domain) || host.endsWith("." + domain));
    }

    private static boolean isLoopback(URI address) {
        String host = host(address);
        return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
    }

    private static String host(URI address) {
        return Objects.requireNonNullElse(address.getHost(), "");
    }

    private URI address(String name) {
        String value = variables.getOrDefault(name, "");
        try {
            URI address = new URI(value.contains("://") ? value : "http://" + value);
            if (address.getHost() != null && address.getScheme().startsWith("http")) {
                return address;
            }
        } catch (URISyntaxException e) {
            // Reported below.
        }
        throw new UserError("the variable " + name + ": found " + withoutPassword(name)
                + "\n    expected an HTTP proxy, http://HOST:PORT");
    }

    @Override
    public List<Proxy> select(URI target) {
        return List.of(proxy(target)
                .map(each -> {
                    int usual = each.getScheme().equals("https") ? 443 : 80;
                    int port = each.getPort() >= 0 ? each.getPort() : usual;
                    return new Proxy(Proxy.Type.HTTP, new InetSocketAddress(host(each), port));
                })
                .orElse(Proxy.NO_PROXY));
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
        // The client reports it.
    }

    /** The user and password in a proxy's address. */
    Optional<Authenticator> authenticator(URI target) {
        return proxy(target)
                .map(URI::getUserInfo)
                .map(info -> info.split(":", 2))
                .map(login -> new Authenticator() {
                    @Override
                    protected PasswordAuthentication getPasswordAuthentication() {
                        return getRequestorType() == RequestorType.PROXY
                                ? new PasswordAuthentication(
                                        login[0], (login.length == 2 ? login[1] : "").toCharArray())
                                : super.getPasswordAuthentication();
                    }
                });
    }
}
