// SPDX-License-Identifier: Apache-2.0
// snippet: tutorial
import org.crdt4j.document.*;
import org.crdt4j.net.node.*;
import org.crdt4j.net.storage.*;
import org.crdt4j.replica.*;

record Item(String name, boolean bought, @MergeAs(Kind.COUNTER) int wanted) {}

void main(String[] arguments) {
    String name = arguments[0];
    try (var replica = Replica.builder(name)
                    .storage(DurableStorage.open(Path.of("data", name)))
                    .open();
            var node = GossipNode.builder(replica)
                    .cluster("shopping-list")
                    .listen("127.0.0.1", Integer.parseInt(arguments[1]))
                    .seeds(List.of(arguments).subList(2, arguments.length))
                    .start()) {
        IO.println(name + " listens on " + node.address());
        var items = replica.table("item", UUID.class, Item.class);
        var byName = items.index(Item::name);
        items.onChange(all -> IO.println("the list: " + all.values()), (_, change) -> show(change));
        for (String line; (line = IO.readln()) != null && !line.equals("quit"); ) {
            String[] words = line.strip().split(" +", 2);
            String thing = words[words.length - 1];
            UUID id = byName.get(thing).ids().stream().findFirst().orElseGet(UUID::randomUUID);
            run(words.length == 2 ? words[0] : "help", thing, items.at(id));
        }
    }
}

void run(String command, String thing, ReplicatedRecord<Item> item) {
    switch (command) {
        case "add" -> item.create(new Item(thing, false, 1));
        case "more" -> item.update(it -> new Item(it.name(), it.bought(), it.wanted() + 1));
        case "buy" -> item.update(it -> new Item(it.name(), true, it.wanted()));
        case "remove" -> item.delete();
        default -> IO.println("type add THING, more THING, buy THING, remove THING or quit");
    }
}

void show(RecordChange<Item> change) {
    if (change.after().isPresent()) {
        IO.println(change.after().get());
    } else {
        IO.println("removed " + change.before().orElseThrow().name());
    }
}
// end
