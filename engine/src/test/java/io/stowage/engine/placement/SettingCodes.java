package io.stowage.engine.placement;

/** The raw codes of settings, as {@link PlacementFixture#set} takes them. */
final class SettingCodes {
    static final int EXTENT_BYTES = 1;
    static final int HEADROOM_NEW_PPM = 3;
    static final int HEADROOM_PROTECT_PPM = 4;
    static final int THIN_WATERMARK_PPM = 5;
    static final int OVERSUBSCRIPTION_PPM = 6;
    static final int PRIORITIZED_SHARE_PPM = 7;
    static final int MIN_SPREAD = 8;
    static final int CHUNK_SESSION_TIMEOUT_MS = 9;
    static final int HIGH_WATER_PPM = 17;
    static final int LOCALITY_LOAD_PPM = 18;
    static final int THIN_AMPLE_PPM = 19;
    static final int REBUILD_HEADROOM = 20;
    static final int PLACEMENT_CHOICES = 21;
    static final int REBUILD_HEADROOM_MAX_PPM = 25;

    private SettingCodes() {}
}
