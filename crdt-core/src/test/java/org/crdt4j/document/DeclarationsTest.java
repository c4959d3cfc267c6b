// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The first write of a record lists each declaration and each registration that it lacks, with a remedy. */
final class DeclarationsTest extends TwoWriters {

    enum Unit {
        GRAM,
        LITRE
    }

    record Amount(int number, Unit unit) {}

    record Step(String text, Amount water) {}

    record Tool(String name) {}

    sealed interface State {}

    record Draft(List<String> ideas) implements State {}

    record Slot<T>(T content) {}

    record Recipe(
            Amount yield,
            @MergeByKey Map<String, Amount> ingredients,
            List<String> notes,
            @MergeAs(Kind.LIST) List<Step> steps,
            Set<Tool> tools,
            Optional<State> state,
            Slot<Amount> salt,
            Slot<Optional<Tool>> spare) {}

    private static void refusalOf(Executable call, String... words) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        for (String word : words) {
            assertTrue(message.contains(word), word + " is not in " + message);
        }
    }

    @Test
    void oneException_listsAllThatIsMissing_althoughTheComponentsAreEmpty() {
        Amount some = new Amount(1, Unit.GRAM);
        Recipe empty = new Recipe(
                some,
                Map.of(),
                List.of(),
                List.of(),
                Set.of(),
                Optional.empty(),
                new Slot<>(some),
                new Slot<>(Optional.empty()));

        refusalOf(
                () -> ann.write(empty),
                "10 reasons",
                "Recipe.yield does not declare how its Amount merges. Declare @MergeAs(Kind.DOCUMENT)",
                "only this reads documents that are stored already",
                "Recipe.ingredients does not declare how its Amount merges. Declare @MergeByKey(valuesAs = Kind.DOCUMENT)",
                "Recipe.notes does not declare how its collection merges",
                "Recipe.state stores a case of its sealed type as one value",
                "Slot.content does not declare how its Amount merges",
                "Slot.content has an Optional of a record",
                "register(Step.class, id)",
                "register(Amount.class, id)",
                "register(Unit.class, id)",
                "register(Tool.class, id)");
        assertEquals(List.of(), dublin.names("").toList());
    }

    @Test
    void firstValue_listsTheClassesThatItsRecordLacks() {
        record Menu(List<Step> steps, Optional<Tool> tool) {}
        Menu empty = new Menu(List.of(), Optional.empty());
        Replica oslo = Replica.builder("oslo")
                .codec(Codec.builder().register(Menu.class, 100).build())
                .open();

        refusalOf(() -> dublin.map("menus").put("lunch", empty), "5 reasons", "register(Menu.class, id)");
        refusalOf(() -> oslo.map("menus").put("lunch", empty), "4 reasons", "Menu.steps)", "Amount.unit)");
        refusalOf(() -> oslo.set("menus").add(empty), "4 reasons");
        refusalOf(() -> oslo.map("weeks").put("first", List.of(empty)), "4 reasons");
    }

    @Test
    void classesThatNeedNoRegistration_areAccepted() {
        record Open(
                @Nullable Object any,
                @Nullable Number count,
                Unit unit,
                @MergeAs(Kind.REGISTER) State state,
                @MergeAs(Kind.REGISTER) Map<String, ?> more) {}
        Open open = new Open(null, 1, Unit.GRAM, new Draft(List.of("soup")), Map.of());

        ann.write(open);

        assertAgreeOn(open);
    }

    @MergeAs(Kind.REGISTER)
    record Price(int cents, String currency) {}

    @Test
    void recordThatIsOneValue_isNeverMixed() {
        record Offer(String name, Price price) {}
        record Offers(@MergeById("currency") List<Price> prices) {}
        Codec codec = Codec.builder().register(Price.class, 100).build();
        ReplicatedDocument offer = Replica.builder("oslo").codec(codec).open().document("offer");

        offer.write(new Offer("soup", new Price(5, "EUR")));

        assertEquals(
                Set.of(Kind.REGISTER),
                offer.read((Document it) -> it.at("price").kinds()));
        refusalOf(() -> ann.write(new Offers(List.of())), "Kind.MOVABLE_LIST");
        refusalOf(() -> ann.write(new Price(5, "EUR")), "is declared as one value");
    }

    @Test
    void recordInThePlaceOfAnUnknownTypeArgument_isRefused() {
        refusalOf(
                () -> ann.write(new Slot<>(new Amount(1, Unit.GRAM))),
                "Slot.content does not declare how its record merges");
    }

    @Test
    void declarationThatCannotFit_namesAWayOut() {
        record Decimal(@MergeAs(Kind.COUNTER) BigDecimal total) {}
        record Cases(@MergeAs(Kind.DOCUMENT) State state) {}
        record Keys(@MergeByKey Map<Amount, String> notes) {}

        refusalOf(() -> Policy.of(Decimal.class), "cents");
        refusalOf(() -> Policy.of(Cases.class), "declare @MergeAs(Kind.REGISTER)");
        refusalOf(() -> Policy.of(Keys.class), "use the text of each key");
        refusalOf(() -> Policy.ofAny(State.class), "make it a component of a record");
    }

    @SuppressWarnings("ClassCanBeStatic") // the mistake that is tested
    final class Inner {}

    @Test
    void innerClass_isToldToBeStatic() {
        refusalOf(() -> Codec.builder().register(Inner.class, 100), "declare it static");
    }

    @Test
    @SuppressWarnings("UnusedMethod") // the library calls the constructor
    void refusalOfAConstructor_namesTheDocumentAndTheRepair() {
        record Stock(@MergeAs(Kind.COUNTER) int left) {
            Stock {
                if (left < 0) {
                    throw new IllegalArgumentException("sold out");
                }
            }
        }
        ann.update(it -> it.at("left").increment(-1));

        String message = assertThrows(IllegalStateException.class, () -> ann.read(Stock.class))
                .getMessage();

        assertTrue(message.contains("'shared'") && message.contains("write a valid record"), message);
    }
}
