// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DocumentJsonTest {

    private static String writtenAndRead(String json) {
        YDocument draft = new YDocument();
        DocumentJson.write(json.getBytes(UTF_8), draft);
        YDocument copy = new YDocument();
        copy.apply(draft.encode());
        return new String(DocumentJson.bytesOf(DocumentJson.fieldsOf(copy)), UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'numbers':[1,-1.5,1798761600000,-9007199254740991,1.0E300,{'at':1798761600000}]}",
                "{'file':{'name':'Plans','type':'doc'}}",
                "{'default':{'type':'doc','content':[{'type':'date','attrs':{'at':1798761600000}}]}}"
            })
    void content_comesBackAsItWasGiven(String content) {
        String json = content.replace('\'', '"');
        assertEquals(json, writtenAndRead(json));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'type':'doc','content':[{'type':'paragraph'}]}", "{'type':'doc'}"})
    void pageWithoutAName_isRefused(String page) {
        Exception refusal = assertThrows(IllegalArgumentException.class, () -> writtenAndRead(page.replace('\'', '"')));
        assertTrue(refusal.getMessage().contains("\"default\""), refusal.getMessage());
    }
}
