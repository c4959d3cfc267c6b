// SPDX-License-Identifier: Apache-2.0
package com.example.trip;

import java.io.File;
import java.net.URI;
import okhttp3.OkHttpClient;
import org.crdt4j.android.AndroidStore;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;

/** Runs the scenario against the address of the first argument. A second one names a file, so that R8 keeps Android's store as in an app. */
public final class Main {

    /** The rules of the app do not keep this. */
    public static final class Forgotten {
        String to = "York";
        String from = "Leeds";
    }

    private Main() {}

    /** Makes the library take the paths that it takes on Android. */
    public static void claimToBeAndroid() {
        OkHttpClient http = new OkHttpClient(); // first, since OkHttp would look for the classes of Android afterwards
        System.out.println("OkHttp waits " + http.connectTimeoutMillis() + " ms for a connection.");
        System.setProperty("java.vm.name", "Dalvik");
    }

    public static void main(String[] arguments) {
        try {
            claimToBeAndroid();
            Store memory = new MemoryStore();
            new Scenario(
                            () -> arguments.length > 1 ? AndroidStore.file(new File(arguments[1])) : memory,
                            URI.create(arguments[0]))
                    .run();
            System.out.println("The scenario has passed.");
            System.out.println(
                    "A record extends " + Model.Item.class.getSuperclass().getName());
            useForgotten();
            System.exit(0);
        } catch (Exception | Error failure) {
            failure.printStackTrace();
            System.exit(1);
        }
    }

    private static void useForgotten() {
        try (Replica replica = Replica.builder("phone")
                .codec(Codec.builder()
                        .register(Forgotten.class, 100, ClassHistory.start("Forgotten.from", "Forgotten.to"))
                        .build())
                .open()) {
            replica.<Forgotten>register("trip").assign(new Forgotten());
            Forgotten read = replica.<Forgotten>register("trip").value().orElseThrow();
            System.out.println("A class without a rule is taken: " + read.from + " to " + read.to);
        } catch (RuntimeException refusal) {
            System.out.println("A class without a rule is refused: " + refusal.getMessage());
        }
    }
}
