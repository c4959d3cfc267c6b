// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.KafkaException;
import org.crdt4j.examples.broker.LocalBroker;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.examples.fleet.BrokerRun;
import org.crdt4j.examples.fleet.SiteStarter;
import org.crdt4j.examples.kafka.KafkaFigures;
import org.jspecify.annotations.Nullable;

/** The command {@code crdt demo kafka}: the recorded movements, booked by four regions that share their books by Apache Kafka. */
public final class KafkaWarehouseCommand {

    /** How {@link #demo} is called. */
    public static final String USAGE =
            "demo kafka [--out DIR] [--bootstrap HOST:PORT], or demo kafka --measure speed|size|counting";

    private static final Pattern ADDRESSES = Pattern.compile("\\S+:[0-9]{1,5}");
    private static final int TIMEOUT_MILLIS = 10_000;

    private KafkaWarehouseCommand() {}

    /**
     * Runs {@code crdt demo kafka [--out DIR] [--bootstrap HOST:PORT]}, or measures with {@code --measure speed}, {@code size} or {@code counting}.
     *
     * @param arguments what came after the command
     * @param out takes the report
     * @param err takes progress and complaints
     * @return the exit code: 0 done, 1 the regions differ from each other or from the truth, or one failed, 2 wrong usage
     */
    public static int demo(List<String> arguments, PrintStream out, PrintStream err) {
        return Job.guarded(USAGE, err, () -> {
            Options options = Options.parse(arguments, Set.of("--out", "--bootstrap", "--measure"));
            if (options.has("--measure")) {
                return measure(options, out);
            }
            Optional<String> bootstrap = options.find("--bootstrap");
            if (bootstrap.isPresent() && !ADDRESSES.matcher(bootstrap.get()).matches()) {
                throw new UsageException("--bootstrap takes HOST:PORT, not '" + bootstrap.get() + "'");
            }
            Path directory = Job.directory(options.find("--out").orElse("out/demo-kafka"));
            List<Movement> movements = GroundTruth.WHOLE.movements();
            if (bootstrap.isPresent()) {
                checkReachable(bootstrap.get());
                return run(movements, GroundTruth.WHOLE, directory, bootstrap.get(), null, out, err);
            }
            try (LocalBroker broker = new LocalBroker()) {
                return run(
                        movements,
                        GroundTruth.WHOLE,
                        directory,
                        broker.address(),
                        new BrokerRun.Broker(broker::stop, broker::start),
                        out,
                        err);
            }
        });
    }

    private static int measure(Options options, PrintStream out) throws IOException, UsageException {
        if (options.has("--out") || options.has("--bootstrap")) {
            throw new UsageException("--measure takes no other option");
        }
        switch (options.get("--measure")) {
            case "speed" -> KafkaFigures.speed(out);
            case "size" -> KafkaFigures.size(out);
            case "counting" -> KafkaFigures.counting(out);
            default -> throw new UsageException("--measure takes speed, size or counting");
        }
        return Job.DONE;
    }

    /* one clear message instead of four regions that fail */
    private static void checkReachable(String bootstrap) throws IOException {
        Admin admin = null;
        try {
            admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
            admin.describeCluster(new DescribeClusterOptions().timeoutMs(TIMEOUT_MILLIS))
                    .nodes()
                    .get();
        } catch (ExecutionException | KafkaException failure) {
            throw new IOException("no broker of Kafka answers at " + bootstrap);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + bootstrap);
        } finally {
            if (admin != null) {
                admin.close(Duration.ZERO);
            }
        }
    }

    static int run(
            List<Movement> movements,
            GroundTruth truth,
            Path directory,
            String bootstrap,
            BrokerRun.@Nullable Broker broker,
            PrintStream out,
            PrintStream err)
            throws IOException {
        String topics = "crdt-demo-" + UUID.randomUUID();
        SiteStarter starter = SiteStarter.processes(KafkaWarehouseSite.class, movements.size(), bootstrap, topics);
        try {
            return WarehouseCommand.demoWithKill(
                    movements, truth, WarehouseCommand.job(directory, starter), broker, out, err);
        } finally {
            delete(topics, bootstrap, err);
        }
    }

    private static void delete(String topics, String bootstrap, PrintStream err) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.deleteTopics(List.of(topics + ".changes", topics + ".states"))
                    .all()
                    .get();
        } catch (ExecutionException failure) {
            err.println("crdt: the topics " + topics + ".* could not be deleted: " + failure.getMessage());
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
    }
}
