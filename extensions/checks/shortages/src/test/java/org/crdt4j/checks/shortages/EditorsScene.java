// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.List;
import java.util.Optional;

/** A server for editors, whose peers are three pages. */
final class EditorsScene extends Scene {

    private final String url = Servers.newSchema();
    private final String port = freePort();

    @Override
    List<String> child() {
        return List.of("editors", url, port);
    }

    @Override
    Side startPeer(Run run) {
        return run.healthyService(List.of("pages", port));
    }

    @Override
    void disconnect(Run run) {
        run.ask(run.peer(), "reconnect");
    }

    @Override
    void check(Run run) {
        run.awaitYes(run.peer(), "all agree");
        run.ask(run.child(), "revoke");
        run.awaitYes(run.peer(), "guest is out");
        String words = run.ask(run.peer(), "words of the guest");
        run.ask(run.peer(), "reconnect");
        run.checkExchange();
        run.awaitAnswer(run.peer(), "words of the guest", words);
        run.awaitAnswer(run.child(), "sessions", "2");
        run.awaitYes(run.child(), "is healthy");
    }

    @Override
    Optional<Content> stored() {
        return contentOf(List.of("editors", url, "0"));
    }
}
