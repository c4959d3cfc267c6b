// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

/** What an {@link OutcomeStory} may have. Each story has only some of these, or the worst would hide the others. */
enum Feature {
    /** A rule refuses some values. */
    OWN_RULE(75),
    /** The rule {@code readOnly} protects a price, which users change. */
    READ_ONLY(35),
    /** The devices call {@code initialize}. */
    INITIALIZE(50),
    /** Each of them has other initial content. */
    OTHER_DEFAULTS(50),
    /** The initial content has a price, so it is refused until the server has some. */
    PRICED_DEFAULTS(50),
    /** The server has content from the start. */
    SERVER_CONTENT(60),
    /** The server writes its content without {@code initialize}. */
    PLAIN_CONTENT(25),
    /** Some values exceed a message until the servers are updated. */
    TOO_LARGE(30),
    /** Some values have a class that the servers lack until they are updated. */
    UNKNOWN_CLASS(30),
    /** In the end, users remove the values that are held back. */
    REMOVING(40),
    /** One device is used without a server at first. */
    SIGN_IN(30),
    /** A snapshot merges the changes of that device before its sign-in. */
    EARLY_SNAPSHOT(60),
    /** The servers change a protected price whenever their rules are judging an edit of its document. */
    BUSY_SERVER(25),
    /** Users add, rename and remove nodes of a tree, also below other nodes. */
    TREE(25),

    /* These also happen as steps. */
    FORGET_AFTER(40),
    TIME_TO_LIVE(25),
    DISCARDING(35),
    EARLY_UPDATE(15),
    THROWING_RULE(25),
    REVOCATION(35),
    LOST_FRAMES(40),
    REPEATED_FRAMES(25),
    KILLED_SERVER(35),
    KILLED_CLIENT(50),
    OUTAGE(25),
    COMMITS_IN_DOUBT(25),
    EXPIRED_LEASE(20),
    EXPIRED_TOKEN(20),
    SNAPSHOT(40),
    UNLOADING(30),
    RESTORE(30),
    UPKEEP(100);

    /** The share of the stories that have it. */
    final int percent;

    Feature(int percent) {
        this.percent = percent;
    }

    boolean isStep() {
        return compareTo(FORGET_AFTER) >= 0;
    }
}
