// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspections;

import java.util.List;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.MergeById;

/** What the office and the app share. Each inspection is a space with one document. */
final class Model {
    static final String DOCUMENT = "inspection";

    /** One line of a checklist. */
    record Check(String id, String title, boolean done) {}

    /** An inspection in the second version of the app. The first version has called the location "site". */
    record Inspection(
            String location, int price, @MergeById("id") List<Check> checks) {}

    private Model() {}

    static void register(Codec.Builder codec) {
        ClassHistory history =
                ClassHistory.start("site", "price", "checks").inDocuments().renamed("site", "location");
        codec.register(Inspection.class, 100, history);
    }
}
