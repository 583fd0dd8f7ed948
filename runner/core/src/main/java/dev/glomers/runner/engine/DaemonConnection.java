package dev.glomers.runner.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.testcontainers.shaded.com.github.dockerjava.core.DefaultDockerClientConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientImpl;
import org.testcontainers.shaded.com.github.dockerjava.core.LocalDirectorySSLConfig;

/** A connection to a Docker daemon, or the reason why there is none. */
sealed interface DaemonConnection {
    /** On a busy machine, loading the client can take ten seconds. */
    Duration PATIENCE = Duration.ofSeconds(30);

    record Open(DockerClient client, DockerDaemon daemon) implements DaemonConnection {}

    /** @param why the problem and the fix */
    record Missing(String why) implements DaemonConnection {}

    static DaemonConnection open(Map<String, String> environment, Path home) {
        List<DaemonAddress> addresses;
        try {
            addresses = DaemonAddress.find(environment, home);
        } catch (UserError e) {
            return new Missing(e.text());
        }
        List<DaemonConnection> missing = new ArrayList<>();
        for (DaemonAddress address : addresses) {
            DaemonConnection connection = open(address);
            if (connection instanceof Open) {
                return connection;
            }
            missing.add(connection);
        }
        return missing.isEmpty()
                ? new Missing("no Docker daemon answers; install Docker, or start it")
                : missing.get(0);
    }

    private static DaemonConnection open(DaemonAddress address) {
        // docker-java reads these settings by itself, and fails for some that Docker accepts. We don't need the
        // logins in the user's configuration.
        System.setProperty("DOCKER_HOST", address.uri().toString());
        System.setProperty("DOCKER_TLS_VERIFY", "0");
        System.setProperty("DOCKER_CONFIG", "/dev/null");
        FutureTask<DaemonConnection> attempt = new FutureTask<>(() -> {
            DockerClient client = DockerClientImpl.getInstance(
                    DefaultDockerClientConfig.createDefaultConfigBuilder().build(),
                    new ZerodepDockerHttpClient.Builder()
                            .dockerHost(address.uri())
                            .sslConfig(address.certificates()
                                    .map(directory -> new LocalDirectorySSLConfig(directory.toString()))
                                    .orElse(null))
                            .build());
            return new Open(client, DockerDaemon.of(address, client.infoCmd().exec()));
        });
        // The client would wait minutes for a missing machine, and forever for a daemon that hangs.
        Thread thread = new Thread(attempt, "docker");
        thread.setDaemon(true);
        thread.start();
        try {
            return attempt.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            return missing(address, Docker.rootMessage(e).replaceFirst("^Connect to .* failed: ", ""));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return missing(address, "interrupted");
        }
    }

    private static Missing missing(DaemonAddress address, String cause) {
        String fix = address.fix();
        Path socket = Path.of(address.uri().getPath());
        if (address.uri().getScheme().equals("unix") && Files.exists(socket) && !Files.isWritable(socket)) {
            try {
                PosixFileAttributes attributes = Files.readAttributes(socket, PosixFileAttributes.class);
                fix = "join the group that may: sudo usermod -aG "
                        + attributes.group().getName() + " " + System.getProperty("user.name")
                        + ", then log in again";
            } catch (IOException e) {
                // The address has a fix, too.
            }
        }
        return new Missing("no Docker daemon answers at " + address.name() + " (" + cause + "); " + fix);
    }
}
