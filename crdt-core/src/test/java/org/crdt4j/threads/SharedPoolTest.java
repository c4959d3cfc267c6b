// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.Test;

final class SharedPoolTest {

    /** Is the first user of the shared pool in its JVM, and prints whether the pool has taken its class loader. */
    public static final class FirstUser {
        public static void main(String[] arguments) {
            ClassLoader application = new URLClassLoader(new URL[0]);
            Thread.currentThread().setContextClassLoader(application);
            CompletableFuture<ClassLoader> ofPool = new CompletableFuture<>();
            Workers.shared()
                    .execute(() -> ofPool.complete(Thread.currentThread().getContextClassLoader()));
            System.out.println("keeps the loader: " + application.equals(ofPool.join()));
        }
    }

    @Test
    void sharedPool_keepsNoClassLoaderOfItsFirstUser() throws Exception {
        Process process = Jvm.of(FirstUser.class).process().start();

        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals("keeps the loader: false", output.strip());
    }
}
