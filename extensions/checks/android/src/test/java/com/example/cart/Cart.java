// SPDX-License-Identifier: Apache-2.0
package com.example.cart;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.TreeMap;
import java.util.TreeSet;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;

/** An app that keeps plain objects in a file, by Java serialization. Each run reads the file if it exists, changes the objects and writes it. */
public final class Cart {

    private AddWinsSet<String> items = new AddWinsSet<>();
    private PnCounter runs = new PnCounter();
    private LastWriterWinsMap<String, Long> amounts = new LastWriterWinsMap<>();
    private Text note = new Text();

    private Cart() {}

    /** Takes the file, and prints the values that it has written or the failure. */
    public static void main(String[] arguments) {
        File file = new File(arguments[0]);
        Cart cart = new Cart();
        try {
            if (file.exists()) {
                cart.read(file);
            }
            cart.change();
            cart.write(file);
            System.out.println(cart.values());
        } catch (IOException | ClassNotFoundException failure) {
            System.out.println(failure.getClass().getName());
        }
    }

    private void change() {
        runs.increment(1);
        items.add("item " + runs.value());
        items.remove("item " + (runs.value() - 2));
        amounts.put("tea", 10 * runs.value());
        note.append("run " + runs.value() + ".");
    }

    private String values() {
        return new TreeSet<>(items.value()) + " " + runs.value() + " " + new TreeMap<>(amounts.value()) + " "
                + note.value();
    }

    private void write(File file) throws IOException {
        try (ObjectOutputStream out = new ObjectOutputStream(new FileOutputStream(file))) {
            for (Object each : new Object[] {items, runs, amounts, note, items.version(), items.value()}) {
                out.writeObject(each);
            }
        }
    }

    @SuppressWarnings("unchecked")
    private void read(File file) throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new ObjectInputStream(new FileInputStream(file))) {
            items = (AddWinsSet<String>) in.readObject();
            runs = (PnCounter) in.readObject();
            amounts = (LastWriterWinsMap<String, Long>) in.readObject();
            note = (Text) in.readObject();
            VersionVector version = (VersionVector) in.readObject();
            if (!version.equals(items.version()) || !in.readObject().equals(items.value())) {
                throw new IllegalStateException("the version or the value is not that of the set");
            }
        }
    }
}
