// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.ClassConflict;
import org.crdt4j.codec.ClassLayout;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.set.Elements;
import org.crdt4j.set.GrowOnlySet;

/**
 * Records the order in which the components of records and the fields of plain classes are stored. Their names are not stored with the values,
 * so after an undeclared change, fields of one type would silently swap their values. Guarded by the replica's lock.
 */
final class FieldOrders {

    /* The record of a class is a row without events, which 0.1.0 reads and ignores. Its elements are "id position name". A zero
     * before each position, which release 1.4.0 ignores, says that the order is strict. */
    private static final String OBJECT = "\u0000fields";

    /* If it is strict, another name at a position has to be declared too. */
    private record Order(List<String> fields, boolean isStrict) {
        static final Order NONE = new Order(List.of(), false);
    }

    private final Map<Integer, Order> stored = new TreeMap<>();

    /** Restores a stored message; returns false if it is not a field record. */
    boolean restore(Message message, Codec codec) {
        if (!(message instanceof Message.Rows rows
                && rows.rows().size() == 1
                && rows.rows().get(0).name().equals(OBJECT)
                && rows.rows().get(0).clock().isEmpty())) {
            return false;
        }
        Map<Integer, String> names = new TreeMap<>();
        int id = 0;
        boolean isStrict = false;
        for (Object element :
                codec.decode(Elements.format(), rows.rows().get(0).content()).all()) {
            String text = String.valueOf(element);
            if (!text.matches("[0-9]{1,10} [0-9]{1,9} .+")) {
                throw WireInput.corrupt("the name of a field without its position");
            }
            String[] words = text.split(" ", 3);
            id = (int) Long.parseLong(words[0]);
            isStrict = words[1].length() > 1 && words[1].startsWith("0");
            names.put(Integer.valueOf(words[1]), words[2]);
        }
        stored.put(id, new Order(List.copyOf(names.values()), isStrict));
        return true;
    }

    /**
     * Checks and records the classes of a codec, after all stored messages were restored.
     *
     * @return the records of the classes that the storage does not have yet
     * @throws IncompatibleTypeException if a field has moved, or has another name without a history
     */
    List<byte[]> adopt(Codec codec) {
        List<byte[]> records = new ArrayList<>();
        for (ClassLayout layout : codec.layouts()) {
            Order order = new Order(layout.firstNames(), true);
            Order before = stored.getOrDefault(layout.id(), Order.NONE);
            if (codec.ignoresStoredOrder(layout.id(), before.fields)) {
                before = Order.NONE;
            }
            check(before, layout);
            /* The stored order stays for a rollback if this class cannot read all stored values whole. */
            boolean readsAll = before.fields.isEmpty()
                    || before.fields.size() == order.fields.size()
                    || (layout.isRecord() && before.fields.size() < order.fields.size());
            if (!order.fields.isEmpty() && !before.equals(order) && readsAll) {
                stored.put(layout.id(), order);
                records.add(record(layout.id(), order, codec));
            }
        }
        return records;
    }

    private static void check(Order order, ClassLayout layout) {
        List<String> before = order.fields;
        boolean wasRecord = before.stream().noneMatch(name -> name.contains("."));
        if (ClassConflict.mixesFieldsUp(
                new ClassLayout(layout.id(), layout.name(), wasRecord, before, before, order.isStrict), layout)) {
            String start = before.stream().map(name -> '"' + name + '"').collect(Collectors.joining(", "));
            throw new IncompatibleTypeException("the storage has the fields of class " + layout.id() + " in the order "
                    + before + ", and they would be read as " + layout.firstNames()
                    + ", with the values of other fields. Nothing was changed: declare what was "
                    + (wasRecord ? "changed" : "renamed") + ", by register(type, " + layout.id()
                    + ", ClassHistory.start(" + start + ")" + (wasRecord ? "..." : ".renamed(from, to)") + ")");
        }
    }

    /** Returns the records of all classes, including those that are not registered now. */
    List<byte[]> records(Codec codec) {
        return stored.entrySet().stream()
                .map(each -> record(each.getKey(), each.getValue(), codec))
                .toList();
    }

    private static byte[] record(int id, Order order, Codec codec) {
        List<String> elements = new ArrayList<>();
        order.fields.forEach(name -> elements.add(id + (order.isStrict ? " 0" : " ") + elements.size() + " " + name));
        byte[] content = codec.plain().encode(Elements.format(), Elements.copyOf(elements));
        Message.Row row = new Message.Row(
                OBJECT, GrowOnlySet.type().name(), VersionVector.empty(), CausalContext.empty(), content);
        return codec.encode(MessageFormat.INSTANCE, Message.Rows.alone(row, VersionVector.empty()));
    }
}
