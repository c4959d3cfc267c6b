// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * The sales regions, each with its own replica, and the countries they serve. The CRC-32 of its name assigns an unlisted country to a
 * region, so the assignment is the same in every run on every machine.
 *
 * <p>The regions are very unequal because the shop sells 93 % of its lines in the United Kingdom.
 */
public enum SalesRegion {
    /** Great Britain, Ireland and the surrounding islands. */
    BRITISH_ISLES(Side.WEST, "United Kingdom", "EIRE", "Channel Islands"),

    /** The mainland north of the Alps, with Scandinavia and the Baltic. */
    NORTHERN_EUROPE(
            Side.EAST,
            "Austria",
            "Belgium",
            "Czech Republic",
            "Denmark",
            "European Community",
            "Finland",
            "France",
            "Germany",
            "Iceland",
            "Lithuania",
            "Netherlands",
            "Norway",
            "Poland",
            "Sweden",
            "Switzerland"),

    /** The countries around the Mediterranean, with Portugal. */
    MEDITERRANEAN(Side.EAST, "Cyprus", "Greece", "Israel", "Italy", "Lebanon", "Malta", "Portugal", "Spain"),

    /** All other countries, and customers whose country is unknown. */
    OVERSEAS(
            Side.WEST,
            "Australia",
            "Bahrain",
            "Brazil",
            "Canada",
            "Hong Kong",
            "Japan",
            "RSA",
            "Saudi Arabia",
            "Singapore",
            "USA",
            "United Arab Emirates",
            "Unspecified");

    /** The two sides of the link that is cut; regions on the same side stay connected. */
    public enum Side {
        /** The British Isles and overseas. */
        WEST,
        /** The European mainland. */
        EAST
    }

    private static final Map<String, SalesRegion> BY_COUNTRY = Arrays.stream(values())
            .flatMap(region -> region.countries.stream().map(country -> Map.entry(country, region)))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private final Side side;

    @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
    private final Set<String> countries;

    SalesRegion(Side side, String... countries) {
        this.side = side;
        this.countries = Set.of(countries);
    }

    /**
     * Returns the region that serves a country.
     *
     * @param country the country as the data spells it
     * @return its region, always the same for a name
     */
    public static SalesRegion of(String country) {
        SalesRegion listed = BY_COUNTRY.get(country);
        if (listed != null) {
            return listed;
        }
        var checksum = new CRC32();
        checksum.update(country.getBytes(StandardCharsets.UTF_8));
        return values()[(int) (checksum.getValue() % values().length)];
    }

    /**
     * Returns the region with a label.
     *
     * @param label a value of {@link #label}
     * @throws IllegalArgumentException if there is no such region
     */
    public static SalesRegion labelled(String label) {
        return Arrays.stream(values())
                .filter(region -> region.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no region " + label));
    }

    /** Returns the side of the region while the link is cut. */
    public Side side() {
        return side;
    }

    /** Returns the countries that the region lists. */
    public Set<String> countries() {
        return countries;
    }

    /** Returns the name for users, files and replicas. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
