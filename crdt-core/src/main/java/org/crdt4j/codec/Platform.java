// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static java.util.Map.entry;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.BitSet;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.error.IncompatibleTypeException;
import org.jspecify.annotations.Nullable;

/** Further classes of the Java platform. */
final class Platform {

    static final Map<Class<?>, Integer> TAGS = Map.ofEntries(
            entry(URI.class, Tag.URI),
            entry(Currency.class, Tag.CURRENCY),
            entry(Locale.class, Tag.LOCALE),
            entry(BitSet.class, Tag.BITS),
            entry(OptionalInt.class, Tag.OPTIONAL_INT),
            entry(OptionalLong.class, Tag.OPTIONAL_LONG),
            entry(OptionalDouble.class, Tag.OPTIONAL_DOUBLE),
            entry(Map.Entry.class, Tag.ENTRY));

    private Platform() {}

    /** Returns the format of a tag, or null if its values are of another kind. */
    static @Nullable ValueFormat<?> formatOf(int tag) {
        return switch (tag) {
            case Tag.URI -> new LengthPrefixed<>(Platform::writeUri, Platform::readUri);
            case Tag.CURRENCY ->
                LengthPrefixed.<Currency>scalar(
                        (value, out) -> Text.write(value.getCurrencyCode(), out), Platform::readCurrency);
            case Tag.LOCALE -> LengthPrefixed.scalar(Platform::writeLocale, Platform::readLocale);
            case Tag.BITS ->
                LengthPrefixed.<BitSet>scalar((value, out) -> out.write(value.toByteArray()), Platform::readBits);
            case Tag.ENTRY ->
                new LengthPrefixed<Map.Entry<?, ?>>(
                        (value, out) -> {
                            out.writePart(value.getKey());
                            out.writePart(value.getValue());
                        },
                        in -> entryOf(in.readPart(), in.readPart()));
            case Tag.OPTIONAL_INT ->
                LengthPrefixed.<OptionalInt>scalar(
                        (value, out) -> value.ifPresent(out::writeZigzag),
                        in -> in.remaining() == 0 ? OptionalInt.empty() : OptionalInt.of(in.readInteger()));
            case Tag.OPTIONAL_LONG ->
                LengthPrefixed.<OptionalLong>scalar(
                        (value, out) -> value.ifPresent(out::writeZigzag),
                        in -> in.remaining() == 0 ? OptionalLong.empty() : OptionalLong.of(in.readZigzag()));
            case Tag.OPTIONAL_DOUBLE ->
                LengthPrefixed.<OptionalDouble>scalar(
                        (value, out) -> value.ifPresent(number -> out.writeFixed(Double.doubleToLongBits(number), 8)),
                        in -> in.remaining() == 0
                                ? OptionalDouble.empty()
                                : OptionalDouble.of(Double.longBitsToDouble(in.readFixed(8))));
            default -> null;
        };
    }

    /* Equal URIs may differ in upper and lower case. Where URIs are compared, they are written in one normalised spelling. */
    private static void writeUri(URI value, ValueWriter out) {
        Text.write(out.isExact() ? spell(value) : value.toString(), out.bytes());
    }

    private static String spell(URI uri) {
        StringBuilder text = new StringBuilder(uri.toString());
        if (uri.getScheme() != null) {
            lower(text, 0, uri.getScheme().length());
        }
        if (uri.getHost() != null) {
            int authority = text.indexOf("//") + 2;
            int host = uri.getRawUserInfo() == null
                    ? authority
                    : authority + uri.getRawUserInfo().length() + 1;
            lower(text, host, host + uri.getHost().length());
        }
        for (int at = text.indexOf("%"); at >= 0; at = text.indexOf("%", at + 1)) {
            text.replace(at, at + 3, text.substring(at, at + 3).toUpperCase(Locale.ROOT));
        }
        return text.toString();
    }

    private static void lower(StringBuilder text, int from, int to) {
        text.replace(from, to, text.substring(from, to).toLowerCase(Locale.ROOT));
    }

    private static URI readUri(ValueReader in) {
        try {
            return new URI(Text.read(in.bytes()));
        } catch (URISyntaxException malformed) {
            throw WireInput.corrupt("a malformed URI");
        }
    }

    private static Currency readCurrency(ByteReader in) {
        String code = Text.read(in);
        try {
            return Currency.getInstance(code);
        } catch (IllegalArgumentException unknown) {
            throw new IncompatibleTypeException("the currency '" + UnusableValues.shorten(code)
                    + "', which this Java runtime does not know: update it");
        }
    }

    /* The old constructors accept locales that have no language tag. */
    @SuppressWarnings("deprecation") // Android lacks Locale.of
    private static void writeLocale(Locale value, ByteWriter out) {
        String tag = value.toLanguageTag();
        if (Locale.forLanguageTag(tag).equals(value)) {
            Text.write(tag, out);
            return;
        }
        if (!value.equals(new Locale(value.getLanguage(), value.getCountry(), value.getVariant()))) {
            throw new IllegalArgumentException(
                    "neither a language tag nor language, country and variant represent the locale " + value
                            + ": use one that Locale.forLanguageTag returns");
        }
        Text.write(value.getLanguage(), out);
        Text.write(value.getCountry(), out);
        Text.write(value.getVariant(), out);
    }

    @SuppressWarnings("deprecation") // Android lacks Locale.of
    private static Locale readLocale(ByteReader in) {
        String text = Text.read(in);
        return in.remaining() == 0 ? Locale.forLanguageTag(text) : new Locale(text, Text.read(in), Text.read(in));
    }

    private static BitSet readBits(ByteReader in) {
        byte[] bytes = in.readRest();
        if (bytes.length > 0 && bytes[bytes.length - 1] == 0) {
            throw WireInput.corrupt("a set of bits that is not in its shortest form");
        }
        return BitSet.valueOf(bytes);
    }

    private static Map.Entry<?, ?> entryOf(@Nullable Object key, @Nullable Object value) {
        return key == null || value == null ? new SimpleImmutableEntry<>(key, value) : Map.entry(key, value);
    }
}
