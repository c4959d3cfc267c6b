// SPDX-License-Identifier: Apache-2.0
package com.example.trip;

import java.io.File;
import java.net.URI;
import okhttp3.OkHttpClient;
import org.crdt4j.android.AndroidStore;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;

/** Runs the scenario against the address of the first argument. A second one names a file, so that R8 keeps Android's store as in an app. */
public final class Main {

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
            System.exit(0);
        } catch (Exception | Error failure) {
            failure.printStackTrace();
            System.exit(1);
        }
    }
}
