// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesStats;
import org.crdt4j.spaces.store.QuietFollower.Backlog;
import org.crdt4j.spaces.store.Sampler;
import org.crdt4j.yjs.endpoint.YEditors;

/** Writes the figures of a server in the text format of Prometheus. Those of the spaces are named as in Spring Boot. Thread-safe. */
record Metrics(
        Spaces spaces, YEditors editors, Health health, List<Webhook> webhooks, BooleanSupplier hasFailedThread) {

    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    String text() {
        StringBuilder out = new StringBuilder();
        Health.State state = health.state();
        Set<String> documents = editors.openDocuments();
        add(out, "editors_healthy", "1 while the database answers and edits can be stored", state.isUp() ? 1 : 0);
        add(
                out,
                "editors_health_age_seconds",
                "Time since the database has answered",
                state.age().toSeconds());
        add(out, "editors_documents", "Documents that are open", documents.size());
        add(
                out,
                "editors_connected",
                "Pages that have a document open",
                documents.stream().mapToInt(editors::sessions).sum());
        add(
                out,
                "editors_thread_failed",
                "1 after an error that calls for a restart",
                hasFailedThread.getAsBoolean() ? 1 : 0);
        addWebhooks(out);
        if (editors.reportsChanges()) {
            addBacklog(out);
        }
        addSpaces(out, spaces.stats());
        add(
                out,
                "spaces_thread_failed",
                "1 after an error that calls for a restart",
                spaces.threadFailure().isPresent() ? 1 : 0);
        return out.toString();
    }

    private void addWebhooks(StringBuilder out) {
        String name = describe(out, "editors_webhooks_total", "Calls of webhooks");
        for (Webhook webhook : webhooks) {
            String labels = "{event=\"" + webhook.event + "\",outcome=";
            out.append(name + labels + "\"success\"} " + webhook.successes.sum() + "\n");
            out.append(name + labels + "\"failure\"} " + webhook.failures.sum() + "\n");
        }
    }

    private void addBacklog(StringBuilder out) {
        Sampler.Sample<Backlog> sample = editors.sampleUnreportedChanges().sample();
        Backlog backlog = sample.value();
        if (backlog != null) {
            add(
                    out,
                    "editors_changes_waiting",
                    "Documents that wait for their webhook, at all servers",
                    backlog.waiting());
            add(out, "editors_changes_failing", "Documents whose last webhook has failed", backlog.failing());
            add(
                    out,
                    "editors_changes_delay_seconds",
                    "How long the oldest of them has waited",
                    backlog.delay().toSeconds());
        }
        add(
                out,
                "editors_changes_age_seconds",
                "How long ago these figures were fetched",
                sample.age().toSeconds());
    }

    private static void addSpaces(StringBuilder out, SpacesStats stats) {
        add(out, "spaces_loaded", "Spaces in memory", stats.loaded());
        add(out, "spaces_memory_bytes", "Heap of the loaded spaces", stats.memory());
        add(out, "spaces_unconfirmed", "Spaces with changes that are not stored yet", stats.unconfirmed());
        add(out, "spaces_behind", "Spaces with a stored change that is refused here", stats.behind());
        add(out, "spaces_storing", "1 while changes can be stored", stats.isStoring() ? 1 : 0);
        add(out, "spaces_loads_total", "Loads of spaces", stats.loads());
        add(out, "spaces_commits_total", "Commits with changes", stats.commits());
        add(out, "spaces_snapshots_total", "Stored snapshots", stats.snapshots());
        add(out, "spaces_failures_total", "Failed attempts of background work", stats.failures());
        add(out, "spaces_fences_total", "Losses of the replica ID", stats.fences());
        add(out, "spaces_losses_total", "Times that unconfirmed changes were dropped", stats.losses());
    }

    private static void add(StringBuilder out, String name, String help, long value) {
        String full = describe(out, name, help);
        out.append(full + " " + value + "\n");
    }

    /* Returns the full name. */
    private static String describe(StringBuilder out, String name, String help) {
        String full = "crdt4j_" + name;
        out.append("# HELP " + full + " " + help + "\n");
        out.append("# TYPE " + full + (name.endsWith("_total") ? " counter\n" : " gauge\n"));
        return full;
    }
}
