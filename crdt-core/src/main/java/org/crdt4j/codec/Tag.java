// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

/** The first byte of a value. These numbers never change; from {@link #SHORT_TEXT} on, the tag also contains the length of a string. */
final class Tag {

    static final int NULL = 0;
    static final int FALSE = 1;
    static final int TRUE = 2;
    static final int BYTE = 3;
    static final int SHORT = 4;
    static final int INTEGER = 5;
    static final int LONG = 6;
    static final int FLOAT = 7;
    static final int DOUBLE = 8;
    static final int CHARACTER = 9;
    static final int BIG_INTEGER = 10;
    static final int BIG_DECIMAL = 11;
    static final int TEXT = 12;
    static final int UTF16_TEXT = 13;
    static final int BYTES = 14;
    static final int INSTANT = 15;
    static final int UUID = 16;
    static final int ENUM = 17;
    static final int RECORD = 18;
    static final int OBJECT = 19;
    static final int LIST = 20;
    static final int SET = 21;
    static final int MAP = 22;
    static final int ABSENT = 23;
    static final int PRESENT = 24;

    /* From here on, the tag is followed by the length of the value, so that a reader that does not know the tag can skip it. */

    static final int FIRST_COUNTED = 25;
    static final int OWN = 25;
    static final int OBJECTS = 26;
    static final int BOOLEANS = 27;
    static final int SHORTS = 28;
    static final int INTEGERS = 29;
    static final int LONGS = 30;
    static final int FLOATS = 31;
    static final int DOUBLES = 32;
    static final int CHARACTERS = 33;
    static final int BITS = 34;
    static final int ENTRY = 35;
    static final int OPTIONAL_INT = 36;
    static final int OPTIONAL_LONG = 37;
    static final int OPTIONAL_DOUBLE = 38;
    static final int LOCAL_DATE = 39;
    static final int LOCAL_TIME = 40;
    static final int LOCAL_DATE_TIME = 41;
    static final int OFFSET_TIME = 42;
    static final int OFFSET_DATE_TIME = 43;
    static final int ZONED_DATE_TIME = 44;
    static final int DURATION = 45;
    static final int PERIOD = 46;
    static final int YEAR = 47;
    static final int YEAR_MONTH = 48;
    static final int MONTH_DAY = 49;
    static final int MONTH = 50;
    static final int DAY_OF_WEEK = 51;
    static final int ZONE_OFFSET = 52;
    static final int ZONE_REGION = 53;
    static final int URI = 54;
    static final int CURRENCY = 55;
    static final int LOCALE = 56;

    /* No value has this tag. With the length 0, it marks a later format in the place of a key. */
    static final int MARK = 57;

    static final int SHORT_TEXT = 0x80;

    private Tag() {}

    /** Returns the kind of class that a tag represents. */
    static String kindOf(int tag) {
        return switch (tag) {
            case ENUM -> "enum";
            case RECORD -> "record";
            case OBJECT -> "plain class";
            default -> "class with a codec of its own";
        };
    }
}
