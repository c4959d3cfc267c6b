// SPDX-License-Identifier: Apache-2.0
package com.example.trip;

import com.esotericsoftware.kryo.kryo5.serializers.FieldSerializer.Bind;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.OrElse;

/** The classes that client and server share. No record has its components in alphabetical order, which the fields of a dex file have. */
public final class Model {

    public enum Urgency {
        TODAY,
        LATER
    }

    public record Item(String title, String note, int amount, Urgency urgency) {}

    @MergeAs(Kind.DOCUMENT)
    public record Address(String street, String city) {}

    public record Profile(
            @OrElse("guest") String name,
            @MergeAs(Kind.COUNTER) long visits,
            Set<String> tags,
            Optional<Address> address,
            @MergeAs(Kind.TEXT) String about) {}

    /** The app only reads this, so R8 finds no call of its constructor. */
    public record Notice(String text, Optional<Author> author) {}

    /** The app names this only as a type argument. */
    @MergeAs(Kind.DOCUMENT)
    public record Author(String name, int age) {}

    public static final class Range {
        @Bind(variableLengthEncoding = false)
        public int nights;

        public String to = "";
        public String from = "";
    }

    private Model() {}

    public static Codec codec() {
        return Codec.builder()
                .register(Item.class, 100)
                .register(Urgency.class, 101)
                .register(Range.class, 102, ClassHistory.start("Range.from", "Range.nights", "Range.to"))
                .build();
    }
}
