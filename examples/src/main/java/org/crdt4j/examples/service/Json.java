// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.RecordComponent;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Events and letters as JSON. An event has the components of its record, and its name in lower case as {@code type}. */
final class Json {

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /* The name of a zone may follow the offset, as in "+01:00[Europe/Paris]" of Java and "+0100 CET" of Go. */
    private static final Pattern TIME = Pattern.compile(
            "(?<date>[-+]?\\d{4,10}-\\d\\d-\\d\\d)[T ](?<minute>\\d\\d:\\d\\d)(?<second>:\\d\\d([.,]\\d{0,9})?)?"
                    + " ?(Z|UTC|GMT|(?<offset>[-+][\\d:]{2,8})( [A-Z]{3,5})?)(\\[[-+:/\\w]+])?",
            Pattern.CASE_INSENSITIVE);

    private Json() {}

    static String of(Letter letter) {
        return MAPPER.valueToTree(letter).toString();
    }

    static String of(Event event) {
        ObjectNode json = MAPPER.createObjectNode();
        json.put("type", event.getClass().getSimpleName().toLowerCase(Locale.ROOT));
        for (RecordComponent component : event.getClass().getRecordComponents()) {
            try {
                Object value = component.getAccessor().invoke(event);
                Object plain = value instanceof Optional<?> optional ? optional.orElse(null) : value;
                json.set(
                        component.getName(),
                        MAPPER.valueToTree(plain instanceof Instant time ? time.toString() : plain));
            } catch (ReflectiveOperationException failure) {
                throw new IllegalStateException("an event is a public record", failure);
            }
        }
        return json.toString();
    }

    static Letter letter(String text) {
        return MAPPER.convertValue(parse(text), Letter.class);
    }

    /** Parses an event, or throws an {@link IllegalArgumentException}. Unknown fields are ignored. */
    static Event event(String text) {
        JsonNode json = parse(text);
        String type = Checks.text(text(json, "type"), "type");
        Instant time = time(json);
        return switch (type) {
            case "position" -> new Event.Position(text(json, "bus"), place(json.path("place")), time);
            case "post" -> new Event.Post(text(json, "id"), parent(json), text(json, "text"), time);
            case "delivery" ->
                new Event.Delivery(text(json, "article"), text(json, "id"), units(json.path("units")), time);
            case "order" -> new Event.Order(text(json, "id"), lines(json), time);
            case "charge" -> new Event.Charge(text(json, "order"), text(json, "id"), time);
            case "approval" -> new Event.Approval(text(json, "order"), time);
            case "cancellation" -> new Event.Cancellation(text(json, "order"), text(json, "reason"), time);
            case "chargeback" -> new Event.Chargeback(text(json, "order"), text(json, "charge"), time);
            case "return" -> new Event.Return(text(json, "order"), text(json, "id"), lines(json), time);
            default -> throw new IllegalArgumentException("no event has the type " + type);
        };
    }

    private static JsonNode parse(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException invalid) {
            throw new IllegalArgumentException("the text is no valid JSON: " + invalid.getOriginalMessage(), invalid);
        }
    }

    private static String text(JsonNode json, String name) {
        if (!json.path(name).isTextual()) {
            throw new IllegalArgumentException(name + (json.hasNonNull(name) ? " must be a text" : " is missing"));
        }
        return json.path(name).asText();
    }

    private static Optional<String> parent(JsonNode json) {
        return json.hasNonNull("parent") ? Optional.of(text(json, "parent")) : Optional.empty();
    }

    /* A time without an offset, or a number without a unit, could mean several moments. */
    private static Instant time(JsonNode json) {
        String expected = "time must be like 2026-03-02T09:00:00Z or 2026-03-02 10:00:00+01, with Z or an offset";
        Matcher parts = TIME.matcher(
                json.path("time").isNumber() ? "" : text(json, "time").strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException(expected);
        }
        try {
            String second =
                    Objects.requireNonNullElse(parts.group("second"), ":00").replace(',', '.');
            ZoneOffset offset = ZoneOffset.of(Objects.requireNonNullElse(parts.group("offset"), "Z"));
            return Instant.parse(parts.group("date") + "T" + parts.group("minute") + second + offset);
        } catch (DateTimeException invalid) {
            throw new IllegalArgumentException(expected, invalid);
        }
    }

    private static Place place(JsonNode json) {
        if (!json.path("latitude").isNumber() || !json.path("longitude").isNumber()) {
            throw new IllegalArgumentException("place must have the numbers latitude and longitude");
        }
        return new Place(
                json.path("latitude").asDouble(), json.path("longitude").asDouble());
    }

    private static Map<String, Integer> lines(JsonNode json) {
        if (!json.path("lines").isObject()) {
            throw new IllegalArgumentException("lines must be an object with the units by article");
        }
        Map<String, Integer> lines = new HashMap<>();
        json.path("lines").properties().forEach(line -> lines.put(line.getKey(), units(line.getValue())));
        return lines;
    }

    private static int units(JsonNode json) {
        if (!json.canConvertToExactIntegral() || !json.canConvertToInt()) { // tools for tables write 5 as 5.0
            throw new IllegalArgumentException("units must be a whole number up to " + Integer.MAX_VALUE);
        }
        return json.asInt();
    }
}
