# Compares the report of PIT with the two lists, for .ci/mutation. The arguments are the methods, the survivors and mutations.csv.

function complain(message) {
    print message
    failed = 1
}

# Returns a line of the source of a class, without its indentation.
function source_line(class, number,    file, text, count) {
    sub(/\$.*/, "", class)
    gsub(/\./, "/", class)
    file = "crdt-core/src/main/java/org/crdt4j/" class ".java"
    while (count < number + 0 && (getline text <file) > 0) {
        count++
    }
    close(file)
    gsub(/^ +|\r$/, "", text)
    return text
}

{ sub(/\r$/, "") }
/^(#|$)/ { next }

FILENAME == ARGV[1] {
    is_chosen[$1] = 1
    for (i = 2; i <= NF; i++) {
        mutants[$1 " " $i] = 0
    }
    next
}

FILENAME == ARGV[2] && /^[^ ]/ {
    kind = /^(Equivalent|Only the cost differs|Not tested): ./ ? substr($0, 1, index($0, ":") - 1) : ""
    next
}

FILENAME == ARGV[2] {
    sub(/^ +/, "")
    if (kind == "") {
        complain("This entry has no reason of a known kind: " $0)
    } else if (is_whole || $1 in is_chosen) {
        kinds[$0, ++allowed[$0]] = kind
    }
    next
}

# The columns are the file, the class, the mutator, the method, the line and the result.
{
    split($0, column, ",")
    class = substr(column[2], length("org.crdt4j.") + 1)
    mutator = column[3]
    gsub(/.*\.|Mutator$/, "", mutator)
    method = column[4]
    gsub(/^lambda\$|\$[0-9]+$/, "", method)
    if (!((class " " method) in mutants)) {
        next
    }
    mutants[class " " method]++
    total++
    if (column[6] ~ /^(KILLED|TIMED_OUT|MEMORY_ERROR)$/) {
        killed++
        next
    }
    entry = class " " method " " mutator " | " source_line(class, column[5])
    if (allowed[entry] > 0) {
        listed[kinds[entry, allowed[entry]--]]++
    } else {
        complain("The list of survivors lacks this mutant of line " column[5] " (" column[6] "):\n    " entry)
    }
}

END {
    for (method in mutants) {
        if (mutants[method] == 0) {
            complain("This method has no mutant, as after it was renamed: " method)
        }
    }
    # This is no failure, because a timeout on a busy machine can end a mutant that would have survived.
    for (entry in allowed) {
        if (allowed[entry] > 0) {
            print "This entry no longer survives, so remove it from the list:\n    " entry
        }
    }
    printf "The tests killed %d of %d mutants.\n", killed, total
    for (kind in listed) {
        printf "%5d listed as \"%s\"\n", listed[kind], kind
    }
    exit failed
}
