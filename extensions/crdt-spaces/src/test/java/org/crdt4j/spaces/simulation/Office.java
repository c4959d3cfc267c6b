// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.crdt4j.spaces.simulation.Place.Trait.FOR_EACH_EDIT;
import static org.crdt4j.spaces.simulation.Place.Trait.KEEPS_ALL;
import static org.crdt4j.spaces.simulation.Place.Trait.KEEPS_REMOVED;
import static org.crdt4j.spaces.simulation.Place.Trait.NO_DEFAULTS;
import static org.crdt4j.spaces.simulation.Place.Trait.OPERATIONS;
import static org.crdt4j.spaces.simulation.Place.Trait.PROTECTED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.crdt4j.codec.Codec;
import org.crdt4j.register.StageRegister;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.sync.Upload;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.spaces.sync.Verdict;

/** The application of an {@link OutcomeStory}: its settings, its rules and its initial content. */
final class Office implements World.Application {

    static final String SPACE = "family";
    static final Duration TIME_TO_LIVE = Duration.ofHours(1);

    /** No device of a story is offline for so long, so all results are exact. */
    static final Duration FORGET_AFTER = Duration.ofDays(30);

    private static final Codec WITH_STICKERS =
            Codec.builder().register(Edit.Sticker.class, 100).build();
    private static final List<String> USERS = List.of("ann", "bob", "cy");

    /* Kryo sets the highest bit in the last character of a string. Without that character, signatures would match by chance. */
    private static final Pattern FORBIDDEN_WORD = Pattern.compile("<(\\d+)![>\\xBE]");

    private static final Pattern FLAG_NAME = Pattern.compile("flags/<\\d+>");
    private static final Pattern OVERRULED = Pattern.compile("overruled=\\[[^]]*]");

    /** Whether servers that start now take large values and know all classes. */
    boolean isUpdated;

    boolean isRuleDown;

    /** The edits that the rule refuses now, although it may have accepted them before. */
    final List<Edit> disputed = new ArrayList<>();

    /** Changes the price in {@link DocumentPlaces#RATE} at all servers. */
    Runnable repricing = () -> {};

    private final Draw draw;
    private final Ledger ledger;
    private final Set<Edit> refused = new HashSet<>();
    private final Map<Place<?>, Integer> lostDefaults = new HashMap<>();

    /* A flag has its number in its name, which stays when it is disabled. The rule is shown that name, and refuses only an enabled flag. */
    private final Set<String> shownFlags = new HashSet<>();

    private final StringBuilder sentToVisitor = new StringBuilder();
    private boolean hasContent;
    /* The product catches what is thrown inside it. */
    private Finding finding;

    Office(Draw draw, Ledger ledger) {
        this.draw = draw;
        this.ledger = ledger;
    }

    @Override
    public SpacesBuilder spaces(SpacesBuilder builder, boolean isServer) {
        builder.type(StageRegister.of("job", Places.STAGES));
        if (!isServer || isUpdated) {
            builder.codec(WITH_STICKERS);
        }
        if (draw.has(Feature.TIME_TO_LIVE)) {
            builder.timeToLive(expiringPrefix(), TIME_TO_LIVE);
        }
        return draw.has(Feature.FORGET_AFTER) ? builder.forgetAfter(FORGET_AFTER) : builder;
    }

    @Override
    public SpaceEndpoint.Builder<String> endpoint(SpaceEndpoint.Builder<String> builder) {
        if (isUpdated) {
            builder.maxMessageBytes(4 << 20);
        }
        if (draw.has(Feature.OWN_RULE) || draw.has(Feature.THROWING_RULE) || !draw.failoverSteps.isEmpty()) {
            builder.rule(this::judge);
        }
        if (draw.has(Feature.BUSY_SERVER)) {
            builder.rule((user, upload) -> {
                        if (upload.names().contains(DocumentPlaces.RATE)) {
                            repricing.run();
                        }
                        return Verdict.accept();
                    })
                    .rule(UploadRule.readOnly(DocumentPlaces.RATE, DocumentPlaces.Priced.class, "price"));
        }
        return draw.has(Feature.READ_ONLY)
                ? builder.rule(UploadRule.readOnly(DocumentPlaces.PLAN, DocumentPlaces.Priced.class, "price"))
                : builder;
    }

    @Override
    public boolean startsSignedIn(String user) {
        return !(draw.has(Feature.SIGN_IN) && user.equals(USERS.get(0)));
    }

    /* A space with a listener is never unloaded, so only some stories have one. */
    @Override
    public void started(Run server) {
        if (draw.hasListeners) {
            var unused = server.space(SPACE).onChange("", change -> heard(server, change.change()));
        }
    }

    private void heard(Run server, Object change) {
        List<Integer> numbers = Edit.numbersIn(FLAG_NAME
                .matcher(String.valueOf(change))
                .replaceAll(name -> shownFlags.contains(name.group()) ? "" : name.group()));
        ledger.edits()
                .filter(edit -> edit.sort == Edit.Sort.FORBIDDEN && numbers.contains(edit.number))
                .forEach(edit ->
                        find(Finding.Kind.LEAKED, "a listener of " + server.name + " hears " + edit + " in " + change));
    }

    /** Returns all that servers have sent to the {@link Visitor} since the last call, with a character for each byte. */
    String takeSentToVisitor() {
        String all = sentToVisitor.toString();
        sentToVisitor.setLength(0);
        return all;
    }

    @Override
    public void sent(String user, String bytes) {
        if (user.equals(Visitor.NAME)) {
            sentToVisitor.append(bytes);
        }
        FORBIDDEN_WORD
                .matcher(bytes)
                .results()
                .forEach(word -> ledger.edits()
                        .filter(edit -> edit.sort == Edit.Sort.FORBIDDEN
                                && word.group(1).equals(String.valueOf(edit.number)))
                        .filter(edit -> !edit.author.equals(user) && !mayBeStoredHidden(edit))
                        .forEach(edit -> find(Finding.Kind.LEAKED, "a frame to " + user + " has " + edit)));
    }

    /*
     * A limit of rules, which see only the result of a merge: the value is part of the data of its type, or it has lost against a concurrent
     * change. No listener hears it.
     */
    private static boolean mayBeStoredHidden(Edit edit) {
        boolean keepsReplaced = edit.place.is(KEEPS_REMOVED) || edit.place.is(OPERATIONS);
        return (keepsReplaced && !edit.replacedBy.isEmpty())
                || edit.perhapsReplacedBy.stream().anyMatch(change -> isConcurrent(edit, change))
                || edit.place.edits.stream().anyMatch(earlier -> isConcurrent(earlier, edit.change));
    }

    private static boolean isConcurrent(Edit edit, Change later) {
        return edit.perhapsReplacedBy.contains(later) && !edit.replacedBy.contains(later);
    }

    private Verdict judge(String user, Upload upload) {
        if (isRuleDown) {
            throw new IllegalStateException("the database of the rule does not answer");
        }
        for (String name : upload.names()) {
            if (!ledger.hasWritten(user, name)) {
                find(Finding.Kind.FOREIGN_NAME, "the rule is asked about '" + name + "' for " + user);
            }
        }
        return draw.places.stream()
                .filter(place -> !place.is(PROTECTED))
                .filter(place -> upload.names().stream().anyMatch(name -> name.startsWith(place.prefix())))
                .flatMap(place -> Stream.concat(
                        Author.seen(place, upload.after()).stream(), place.inExpiredItems(upload.after())))
                .filter(edit -> edit.sort == Edit.Sort.FORBIDDEN
                        || (disputed.contains(edit)
                                && !Author.seen(edit.place, upload.before()).contains(edit)))
                .findFirst()
                .or(() -> forbiddenAmongOverruled(user, upload))
                .map(this::refuse)
                .orElseGet(() -> accept(upload));
    }

    private Verdict accept(Upload upload) {
        upload.changes().stream()
                .flatMap(change ->
                        FLAG_NAME.matcher(String.valueOf(change.change())).results())
                .forEach(name -> shownFlags.add(name.group()));
        return Verdict.accept();
    }

    /* A write that loses at once is not in the result of the merge. The rule finds it where a listener would. */
    private Optional<Edit> forbiddenAmongOverruled(String user, Upload upload) {
        List<Integer> overruled = upload.changes().stream()
                .flatMap(change ->
                        OVERRULED.matcher(String.valueOf(change.change())).results())
                .flatMap(values -> Edit.numbersIn(values.group()).stream())
                .toList();
        return ledger.of(user)
                .flatMap(change -> change.edits.stream())
                .filter(edit -> edit.sort == Edit.Sort.FORBIDDEN && overruled.contains(edit.number))
                .findFirst();
    }

    private Verdict refuse(Edit edit) {
        refused.add(edit);
        return Verdict.refuse("number " + edit.number + " is forbidden");
    }

    /** Accepts the disputed edits again, except for those that are refused and not stored. Repeated frames would bring these back. */
    void endDisputes(Space stored) {
        disputed.removeIf(edit ->
                !refused.contains(edit) || Author.seen(edit.place, stored).contains(edit));
    }

    private void find(Finding.Kind kind, String detail) {
        if (finding == null) {
            finding = new Finding(kind, detail);
        }
    }

    /** Throws the first finding of the rule, or of the frames. */
    void throwFinding() {
        if (finding != null) {
            throw finding;
        }
    }

    private String expiringPrefix() {
        return draw.places.get(0).prefix();
    }

    /** Notes that the objects with a time to live may expire. */
    void timeHasPassed() {
        ledger.edits().forEach(edit -> edit.mayHaveExpired |= mayExpire(edit.place.object(edit)));
    }

    boolean mayExpire(String object) {
        return draw.has(Feature.TIME_TO_LIVE) && object.startsWith(expiringPrefix());
    }

    private boolean hasPricedDefaults() {
        return draw.has(Feature.INITIALIZE) && draw.has(Feature.READ_ONLY) && draw.has(Feature.PRICED_DEFAULTS);
    }

    /** Returns whether the server refuses the initial content of the devices, and has none of its own yet. */
    boolean lacksDefaults() {
        return hasPricedDefaults() && !hasContent;
    }

    boolean buildsOnRefusedDefaults(Change change) {
        return lacksDefaults()
                && draw.places.stream()
                        .anyMatch(
                                place -> place.prefix().equals(DocumentPlaces.PLAN) && place.changes.contains(change));
    }

    /** Does what the app does whenever it opens the space. */
    void initialize(String user, Space space) {
        if (draw.has(Feature.INITIALIZE)) {
            List<Edit> defaults = defaults(draw.has(Feature.OTHER_DEFAULTS) ? 1 + USERS.indexOf(user) : 0);
            defaults.forEach(edit -> ledger.wrote(user, edit.place.object(edit)));
            space.initialize(objects -> defaults.forEach(edit -> edit.place.write(objects, edit)));
        }
    }

    /** Gives the space its content at a server. */
    void writeContent(Space space) {
        Consumer<ReplicaObjects> content = objects -> defaults(0).forEach(edit -> edit.place.write(objects, edit));
        if (draw.has(Feature.PLAIN_CONTENT) && draw.has(Feature.SERVER_CONTENT)) {
            space.update(content);
        } else {
            space.initialize(content);
        }
        hasContent = true;
    }

    /* The default of a map or register is under the first user's key, so that this user overwrites it. */
    private List<Edit> defaults(int variant) {
        return draw.places.stream()
                .filter(place -> !place.is(NO_DEFAULTS) && !place.is(FOR_EACH_EDIT))
                .filter(place -> !place.is(PROTECTED) || hasPricedDefaults())
                .map(place -> new Edit(Edit.DEFAULT, USERS.get(0), place, Edit.Sort.PLAIN, variant))
                .toList();
    }

    /** Returns whether the devices of the users have different initial content. */
    boolean hasRivalDefaults() {
        return draw.has(Feature.INITIALIZE) && draw.has(Feature.OTHER_DEFAULTS);
    }

    /** Notes the initial content that a restore has taken. It comes back beside what another device stores meanwhile, as the manual says. */
    void restored(Space before, Space after) {
        for (Place<?> place : draw.places) {
            lostDefaults.merge(place, Math.max(0, defaultsIn(place, before) - defaultsIn(place, after)), Integer::sum);
        }
    }

    private static int defaultsIn(Place<?> place, Space space) {
        return Collections.frequency(place.read(space), Edit.DEFAULT);
    }

    void checkInitialContent(Space database) {
        for (Place<?> place : draw.places) {
            if (!place.is(KEEPS_ALL) && defaultsIn(place, database) > 1 + lostDefaults.getOrDefault(place, 0)) {
                throw new Finding(Finding.Kind.TWICE, place + " has initial content more than once");
            }
        }
    }
}
