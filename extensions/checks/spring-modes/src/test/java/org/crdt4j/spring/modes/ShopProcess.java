// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.Jvm;

/** The shop in a process of its own, which ends by a signal, as in a deployment. */
final class ShopProcess implements AutoCloseable {

    private final Path log;
    private final Path portFile;
    private final Process process;

    ShopProcess(Jvm jvm, Path folder, String name, List<String> settings) throws IOException {
        log = folder.resolve(name + ".log");
        portFile = folder.resolve(name + ".port");
        List<String> arguments = new ArrayList<>(List.of("--crdt4j.name=" + name, "--shop.port-file=" + portFile));
        arguments.addAll(settings);
        process = jvm.process(arguments.toArray(String[]::new))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Prepares a process for a class of the tests or of Spring. */
    static Jvm jvm(Class<?> main) {
        return Jvm.of(main).options("-Xmx400m", "-XX:+UseSerialGC");
    }

    /** Waits until the application has started, which does not mean that it is ready. */
    Http awaitStart() throws IOException {
        try {
            Await.until("the shop has started or ended", () -> !process.isAlive() || hasPort());
        } catch (AssertionError late) {
            throw new AssertionError(log(), late);
        }
        assertTrue(hasPort(), log());
        return new Http(Integer.parseInt(Files.readString(portFile).strip()));
    }

    private boolean hasPort() throws IOException {
        return Files.exists(portFile) && Files.readString(portFile).endsWith("\n");
    }

    String log() throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }

    /** Sends SIGTERM, and waits for the end. */
    void shutDown() throws IOException, InterruptedException {
        process.destroy();
        assertTrue(process.waitFor(2, TimeUnit.MINUTES), log());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
