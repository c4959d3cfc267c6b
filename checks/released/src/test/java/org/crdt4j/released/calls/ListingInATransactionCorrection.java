// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

/** A transaction can list a table. The last release threw at {@code ids} and {@code snapshot}, and so rolled the transaction back. */
final class ListingInATransactionCorrection implements Corrections.Correction {

    private static final String LISTING = "(ids|snapshot)\\[]";

    @Override
    public boolean test(Difference it) {
        String released = it.of(AnyCalls.CALL);
        String today = it.newer().get(AnyCalls.CALL);
        if (!it.subject().matches(".*handle (table|tree)")
                || !released.matches("(?s)at \\d; together; (.*; )?" + LISTING)
                || !it.of(AnyCalls.RESULT).equals("throws " + IllegalStateException.class.getName())
                || !today.startsWith(released)) {
            return false;
        }
        return switch (it.aspect()) {
            case AnyCalls.RESULT ->
                hasTheListing(it.is(), released)
                        || (goesOn(released, today) && it.is().startsWith("throws "));
            case AnyCalls.VALUES -> keepsItsWrite(it);
            case AnyCalls.CALL -> goesOn(released, today);
            default -> false;
        };
    }

    /* A transaction has two calls, and its result has both of theirs. */
    private static boolean hasTheListing(String result, String calls) {
        String listing = calls.endsWith("ids[]") ? "\\[(\"\\w+\"(, )?)*]" : "\\{(\"\\w+\"=.*)?}";
        boolean isFirst = calls.matches("at \\d; together; " + LISTING);
        return result.matches(isFirst ? "(?s)\"" + listing + ", .*\"" : "(?s)\".*, " + listing + "\"");
    }

    private static boolean goesOn(String released, String today) {
        return today.startsWith(released + "; ");
    }

    /* The other call of the transaction has changed this side, and only this one. */
    private static boolean keepsItsWrite(Difference it) {
        int other = 1 - it.side();
        return !it.newer().get(AnyCalls.RESULT).startsWith("throws ")
                && Difference.at(it.side(), it.is()).startsWith("[[")
                && Difference.at(other, it.is()).equals(Difference.at(other, it.was()));
    }
}
