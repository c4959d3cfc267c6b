-- The tables of crdt4j spaces, version 1. Times are milliseconds since 1970.

-- One row. A library that knows version "compatible" can use these tables. "feed" is the last number given to a changed space.
create table crdt_store (
    version integer primary key,
    compatible integer not null,
    epoch bigint not null,
    feed bigint not null
);

insert into crdt_store values (1, 1, 0, 0);

-- The pool of identities. "life" is random for each lease, and "beat" rises with each commit.
create table crdt_identity (
    id bigint primary key,
    life bigint not null,
    beat bigint not null,
    duration bigint not null,
    expires bigint not null,
    epoch bigint not null,
    lineage text not null
);

-- The head of each log. "revision" rises when marks are written. A "dirty" space has changed since it got its number in the feed.
create table crdt_space (
    space text collate "C" primary key,
    generation integer not null default 0,
    pos bigint not null default 0,
    tag bigint not null default 0,
    millis bigint not null default 0,
    snapshot_pos bigint not null default 0,
    revision bigint not null default 0,
    feed bigint not null default 0,
    dirty boolean not null default false
) with (fillfactor = 80);

create index crdt_space_feed on crdt_space (feed) where feed <> 0;

create index crdt_space_dirty on crdt_space (feed) where dirty;

create table crdt_change (
    space text collate "C" not null,
    pos bigint not null,
    tag bigint not null,
    millis bigint not null,
    author text not null,
    data bytea not null,
    primary key (space, pos)
);

create table crdt_snapshot (
    space text collate "C" primary key,
    pos bigint not null,
    data bytea not null
);

create table crdt_mark (
    space text collate "C" not null,
    name text collate "C" not null,
    data bytea not null,
    primary key (space, name)
);

create index crdt_mark_name on crdt_mark (name, space);
