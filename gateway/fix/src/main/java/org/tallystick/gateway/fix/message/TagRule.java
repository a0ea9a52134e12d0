package org.tallystick.gateway.fix.message;

import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * What the gateway does with each tag of the messages that it accepts. An entry is a tag, or {@code TYPE:tag} for an
 * exception in one MsgType(35). The members of a group that must be empty have no entry.
 */
enum TagRule {
    USED("""
            1 7 8 9 10 11 16 18 34 35 36 37 38 40 41 43 44 49 50 52 54 55 56 57 59 66 68 73 77 95 96 97 98 99 108 110 111
            112 115 116 117 122 123 126 128 129 132 133 134 135 141 142 143 144 145 146 211 262 263 264 265 266 267 269
            293 294 295 296 298 299 301 302 320 324 530 553 554 559 584 585 710 715 724 789 790 836 1385 2362 5701 5702 35002 35003
            35004 35005
            35006 35007 35008 35009 35011 6900 6901 6902 6903 6904 22 456 G:432 AN:581"""),
    HARMLESS_SESSION("45 89 93 212 213 347 369 371 372 373 379 380 383 384 385 627 628 629 630"),
    HARMLESS_NOTE("""
            23 58 60 67 75 131 140 188 190 229 304 354 355 376 390 391 394 401 526 583 586 631 633 893 D:117 E:117
            G:66 i:311"""),
    HARMLESS_PARTY("377 447 448 452 453 480 481 494 513 523 528 529 581 582 660 802 803"),
    HARMLESS_BOOKING("12 13 21 70 81 160 203 427 468 469 479 497 544 589 590 591 635"),
    HARMLESS_DELIVERY("""
            286 414 415 546 547 716 717 726 812 815 V:386 V:336 V:625 e:336 e:625 x:336 x:625 AN:386 AN:336
            AN:625"""),
    /** These cannot select among instruments, but are harmless beside a symbol. */
    DESCRIPTION("""
            106 107 225 255 348 349 350 351 470 471 472 543 668 865 866 867 868 869 871 872 241 242 243 244 245 246 247
            256 305 306 307 308 309 310 312 313 315 316 317 318 362 363 364 365 435 436 458 459 462 463 542 592 593 594
            595 763 810 877 878 879 882 883 884 885 886 941"""),
    /** The entries of these groups are judged one by one. */
    HARMLESS_INSTRUMENT("454 457 711 864 870"),
    /** The venue has no market code unless its operator declares one. */
    VENUE("100 207"),
    SECURITY_ID("48 455"),
    SECURITY_TYPE("167"),
    CFI_CODE("461"),
    PRODUCT("460"),
    MATURITY("200 541 667"),
    MULTIPLIER("231"),
    QUANTITY_TYPE("854"),
    UNDERLYING("311"),
    CURRENCY("15"),
    DEALT_CURRENCY("D:15 E:15 G:15 i:15"),
    SETTLEMENT_CURRENCY("120"),
    /** Options, bonds, repos and suffixes. */
    OTHER_INSTRUMENT("65 201 206 224 239 240 691 762 873 874 875 876 947"),
    OTHER_INSTRUMENT_UNLESS_ZERO("202 223 226 227"),
    SETTLEMENT_TYPE("63", "0", "1"),
    SETTLEMENT_DATE("64"),
    PRICE_TYPE("423", "2"),
    EXPIRY_DATE("432"),
    ONLY_ZERO("78 152 189 191 192 218 232 236 386 555 573 640 642 643 725 775 835 837 849 887 x:263", "0"),
    ONLY_ONE("228 433 537 840", "1"),
    ONLY_TWO("i:40", "2"),
    ONLY_NO("114 121 464", "N"),
    ONLY_YES("i:35008", "Y"),
    UNSUPPORTED("""
            62 69 90 91 168 193 210 220 221 222 235 336 352 353 367 388 389 516 625 632 634 662 663 696 697 698 699 701
            761 765 766 767 788 838 841 842 843 844 846 847 848 898 913 914 915 916 917 918 919""");

    final List<String> entries;
    /** The values that ask for nothing. */
    final List<String> neutral;

    TagRule(String entries, String... neutral) {
        this.entries = List.of(entries.split("\\s+"));
        this.neutral = List.of(neutral);
    }

    boolean isAlwaysAccepted() {
        return this == USED || name().startsWith("HARMLESS");
    }

    /** The rules of a message type, by tag. */
    static Int2ObjectHashMap<TagRule> of(String type) {
        Int2ObjectHashMap<TagRule> rules = new Int2ObjectHashMap<>();
        for (String prefix : List.of("", type + ":")) {
            for (TagRule rule : values()) {
                for (String entry : rule.entries) {
                    if (entry.startsWith(prefix) && entry.indexOf(':') == prefix.length() - 1) {
                        rules.put(Integer.parseInt(entry.substring(prefix.length())), rule);
                    }
                }
            }
        }
        return rules;
    }
}
