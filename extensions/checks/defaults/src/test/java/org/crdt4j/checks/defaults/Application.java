// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.defaults;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.crdt4j.checks.defaults.Ledger.Event;
import org.crdt4j.examples.serve.ServeCommand;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** A process that writes all the time. It stops writing at the first line of its input, and ends with its input. */
public final class Application {

    /** Where the connections come from. */
    enum Kind {
        MANUAL,
        STARTER,
        EDITORS,
        NO_POOL
    }

    @EnableAutoConfiguration
    static final class Shop {}

    private static final Path PROGRAM_OF_THE_MANUAL =
            Path.of("../../examples/src/test/java/org/crdt4j/examples/snippets/SpacesOnPostgres.java");

    private final String name;
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
    private final AtomicInteger numbers = new AtomicInteger();
    private final CountDownLatch stop = new CountDownLatch(1);

    private Application(String name) {
        this.name = name;
    }

    /** Takes the kind, a name and the URL of the database. */
    public static void main(String[] arguments) throws IOException {
        Application application = new Application(arguments[1]);
        String url = arguments[2];
        switch (Kind.valueOf(arguments[0])) {
            case MANUAL -> application.openOn(poolOfTheManual(url));
            case NO_POOL -> application.openOn(withoutPool(url));
            case STARTER ->
                application.write(SpringApplication.run(
                                Shop.class, "--spring.datasource.url=" + url, "--crdt4j.spaces.enabled=true")
                        .getBean(Spaces.class));
            case EDITORS -> application.serveEditors(url);
        }
        while (System.in.read() >= 0) {
            application.stop.countDown();
        }
        System.exit(0);
    }

    /* The properties come from the program itself, so that a change of the manual is tested. */
    static HikariDataSource poolOfTheManual(String url) throws IOException {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        Pattern.compile("addDataSourceProperty\\(\\s*\"(\\w+)\", \"(\\w+)\"\\)")
                .matcher(Files.readString(PROGRAM_OF_THE_MANUAL))
                .results()
                .forEach(property -> pool.addDataSourceProperty(property.group(1), property.group(2)));
        return pool;
    }

    static DataSource withoutPool(String url) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setURL(url);
        return source;
    }

    private void openOn(DataSource source) {
        Spaces spaces =
                Spaces.builder(name).store(JdbcStore.of(source).createSchema()).open();
        Runtime.getRuntime().addShutdownHook(new Thread(spaces::close));
        write(spaces);
    }

    /* All processes share one space. The others are loaded just before their only write. */
    private void write(Spaces spaces) {
        repeat(250, () -> add(spaces.space("team")));
        repeat(1_000, () -> add(spaces.space("user/" + name + "-" + numbers.incrementAndGet())));
    }

    private void add(Space space) {
        if (stop.getCount() > 0) {
            String write = newWrite(space.name());
            var unused = space.confirm(() -> {
                        space.<String>set("writes").add(write);
                        Event.MADE.print(write);
                    })
                    .whenComplete((done, failure) -> (failure == null ? Event.CONFIRMED : Event.DROPPED).print(write));
        }
    }

    /* The server passes an edit on to another page when the database has it. */
    private void serveEditors(String url) throws IOException {
        int port = freePort();
        List<String> options = List.of("editors", "--port", String.valueOf(port), "--jdbc", url);
        new Thread(() -> ServeCommand.run(options, System.out, System.err)).start();
        awaitServer(port);
        Page writer = new Page(port);
        Page reader = new Page(port);
        Set<String> open = new HashSet<>();
        repeat(250, () -> {
            writer.synchronise();
            if (stop.getCount() > 0) {
                String write = newWrite(Page.DOCUMENT);
                Event.MADE.print(write);
                open.add(write);
                writer.add(write);
            }
            reader.synchronise().stream().filter(open::remove).forEach(Event.CONFIRMED::print);
        });
    }

    private static void awaitServer(int port) {
        while (true) {
            try {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
                return;
            } catch (IOException notYet) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    private String newWrite(String place) {
        return place + ":" + name + "-" + numbers.incrementAndGet();
    }

    private void repeat(long millis, Runnable request) {
        Runnable guarded = () -> {
            try {
                request.run();
            } catch (RuntimeException failure) { // a space cannot be loaded during an outage
                System.out.println("a request has failed: " + failure);
            }
        };
        var unused = timer.scheduleWithFixedDelay(guarded, 0, millis, TimeUnit.MILLISECONDS);
    }
}
