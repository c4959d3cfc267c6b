// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.crdt4j.yjs.wire.Json;

/** What real editors have stored. src/test/js/editors.js generates it. */
final class Stored {

    private Stored() {}

    static Object at(Object... path) {
        try (InputStream in = Stored.class.getResourceAsStream("editors.json")) {
            Object value = Json.read(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            for (Object step : path) {
                value = step instanceof Integer index ? ((List<?>) value).get(index) : ((Map<?, ?>) value).get(step);
            }
            return value;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static byte[] bytes(Object... path) {
        return Base64.getDecoder().decode((String) at(path));
    }

    static YDocument document(Object... path) {
        YDocument document = new YDocument();
        document.apply(bytes(path));
        return document;
    }

    static YDocument copy(YDocument document) {
        YDocument copy = new YDocument();
        copy.apply(document.encode());
        return copy;
    }
}
