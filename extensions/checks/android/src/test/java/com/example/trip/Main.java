// SPDX-License-Identifier: Apache-2.0
package com.example.trip;

import java.io.File;
import java.net.URI;
import java.util.function.Consumer;
import okhttp3.OkHttpClient;
import org.crdt4j.android.AndroidStore;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;

/** Runs the scenario against the address of the first argument. A second one names a file, so that R8 keeps Android's store as in an app. */
public final class Main {

    /** The rules of the app do not keep this. */
    public static final class Forgotten {
        public String to = "York";
        public String from = "Leeds";
    }

    /** The rules of the app do not keep this either. */
    public enum Unkept {
        YES,
        NO
    }

    private Main() {}

    /** Makes the library take the paths that it takes on Android. */
    public static void claimToBeAndroid() {
        OkHttpClient http = new OkHttpClient(); // first, since OkHttp would look for the classes of Android afterwards
        System.out.println("OkHttp waits " + http.connectTimeoutMillis() + " ms for a connection.");
        System.setProperty("java.vm.name", "Dalvik");
    }

    /** Prints whether the codec takes a class that has no rule. */
    public static void tryToRegister(String kind, Consumer<Codec.Builder> registration) {
        try {
            Codec.Builder builder = Codec.builder();
            registration.accept(builder);
            Codec unused = builder.build();
            System.out.println(kind + " without a rule is taken.");
        } catch (IllegalArgumentException refusal) {
            System.out.println(kind + " without a rule is refused: " + refusal.getMessage());
        }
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
            System.out.println("The app uses " + new Forgotten().from + " and " + Unkept.YES);
            tryToRegister(
                    "A plain class",
                    codec ->
                            codec.register(Forgotten.class, 100, ClassHistory.start("Forgotten.from", "Forgotten.to")));
            tryToRegister("An enum", codec -> codec.register(Unkept.class, 100));
            System.exit(0);
        } catch (Exception | Error failure) {
            failure.printStackTrace();
            System.exit(1);
        }
    }
}
