-- The tables of crdt4j followers, version 1, for PostgreSQL and SQLite. Times are milliseconds since 1970.

-- One row for each follower. "feed" is its position in the changes of all spaces. A process locks the row while it works for the follower.
create table crdt_follower (
    name text primary key,
    prefix text not null,
    feed bigint not null
);

-- The spaces that have changed before that position, and that the follower has not handled yet. "due" is the time of the next attempt.
-- A follower that calls its handler outside a transaction holds the row meanwhile: "holder" is random for each call, and is valid until
-- "held_until". "changes" grows when the space changes again.
create table crdt_follower_space (
    follower text not null,
    space text not null,
    since bigint not null,
    due bigint not null,
    failures integer not null,
    failure text,
    changes bigint not null default 0,
    holder bigint not null default 0,
    held_until bigint not null default 0,
    primary key (follower, space)
);

create index crdt_follower_space_due on crdt_follower_space (follower, due);
