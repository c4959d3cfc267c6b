// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.offline;

import java.util.Locale;
import org.crdt4j.spaces.sync.Upload;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.spaces.sync.Verdict;

/** The rule of the server: the family list has no sweets. A device sets such an item aside, and sends its other changes. */
final class NoSweets implements UploadRule<String> {

    @Override
    public Verdict check(String user, Upload upload) {
        boolean hasSweets = upload.space().equals(ShoppingLists.FAMILY)
                && ShoppingLists.items(upload.after()).stream()
                        .anyMatch(item -> item.toLowerCase(Locale.ROOT).contains("sweets"));
        return hasSweets ? Verdict.refuse("sweets belong on your own list") : Verdict.accept();
    }
}
