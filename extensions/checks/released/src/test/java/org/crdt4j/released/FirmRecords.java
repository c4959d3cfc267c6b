// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MapKind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeByKey;

/** The records of {@link FirmProgram}, and their conversion to the maps of {@link AnyFirm}. */
final class FirmRecords {

    /** A job. Its customer never changes, and its note may be null. */
    record Job(
            String customer,
            String note,
            int priority,
            int status,
            int from,
            int to,
            @MergeAs(Kind.COUNTER) int minutes) {
        Job {
            if (from > to) {
                throw new IllegalArgumentException("the job ends before it begins");
            }
        }
    }

    /** A cart. Most have no coupon. */
    record Cart(
            String coupon, @MergeByKey(MapKind.QUANTITIES) Map<String, Integer> items) {}

    private FirmRecords() {}

    static Class<? extends Record> classOf(String name) {
        return name.startsWith("job/") ? Job.class : Cart.class;
    }

    static Map<String, Object> fieldsOf(Record record) {
        Map<String, Object> fields = new TreeMap<>();
        if (record instanceof Job job) {
            fields.put("customer", job.customer);
            fields.put("note", job.note);
            fields.putAll(Map.of(
                    "priority",
                    job.priority,
                    "status",
                    job.status,
                    "from",
                    job.from,
                    "to",
                    job.to,
                    "minutes",
                    job.minutes));
        } else if (record instanceof Cart cart) {
            fields.put("coupon", cart.coupon);
            fields.putAll(cart.items);
        }
        fields.values().removeIf(value -> value == null || value.equals(0));
        return fields;
    }

    static Record recordOf(Class<?> type, Map<String, Object> fields) {
        if (type == Job.class) {
            return new Job(
                    (String) fields.get("customer"),
                    (String) fields.get("note"),
                    number(fields, "priority"),
                    number(fields, "status"),
                    number(fields, "from"),
                    number(fields, "to"),
                    number(fields, "minutes"));
        }
        Map<String, Integer> items = new TreeMap<>();
        fields.keySet().stream()
                .filter(AnyFirm.COUNTED::contains)
                .forEach(item -> items.put(item, number(fields, item)));
        return new Cart((String) fields.get("coupon"), items);
    }

    static Record changed(Record record, Map<String, Object> changes) {
        return recordOf(record.getClass(), changed(fieldsOf(record), changes));
    }

    static Map<String, Object> changed(Map<String, Object> fields, Map<String, Object> changes) {
        Map<String, Object> after = new TreeMap<>(fields);
        changes.forEach((field, value) -> {
            if (AnyFirm.COUNTED.contains(field)) {
                after.put(field, number(fields, field) + (int) value);
            } else {
                after.put(field, value.equals("") ? null : value);
            }
        });
        return after;
    }

    private static int number(Map<String, Object> fields, String field) {
        return fields.get(field) instanceof Number number ? number.intValue() : 0;
    }
}
