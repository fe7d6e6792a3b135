// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {FieldId, ICompetence} from "../governance/rail/ICompetence.sol";

/// @notice keccak256 of everything that was announced of a site, and of its owner.
type SiteId is bytes32;

/// @notice The id that the signed readings of a logger contain. Its owner chooses it; it is not 0.
type DeviceId is bytes32;

/// @notice Who signs the readings of a logger.
enum SignedBy {
    Device,
    Gateway, // for a logger without a key
    Importer // the owner's program that reads the files of the logger
}

/// @notice A part of a device that is replaced or serviced on its own.
enum Part {
    Logger,
    Sensor,
    Calibration
}

struct Site {
    // slot 0: 20 + 4 + 4 = 28 bytes
    address owner;
    int32 latitude; // in 1e-7 degrees, north positive
    int32 longitude; // in 1e-7 degrees, east positive
    // slot 1
    bytes32 details; // hash of everything else, such as height and surroundings
}

struct Logger {
    SignedBy signedBy;
    bytes32 details; // hash of everything else, such as make and serial number
    bytes key; // 64 bytes: P-256, x and y. Otherwise ERC-7913: an account, or a verifier and its key
}

/// @notice A test of a sensor with a known amount, such as water poured into a rain gauge. All amounts have the same
/// unit and decimals.
struct Check {
    SiteId site;
    uint8 metric; // its code in standards/reading.md
    address checker;
    uint40 testedAt;
    int64 expected;
    int64 measured;
    uint64 tolerance; // the largest difference that passes
    bytes32 details; // hash of the report
}

/// @title Register of field stations
/// @notice Says for every past moment where a device stood, which key signed for it, which sensor and calibration it
/// had, and whether its readings are in doubt. An announcement takes effect when it is made, never earlier. Only a
/// failed check affects earlier readings: it puts those since the last passed check in doubt.
/// @dev Times are in seconds. The state "at" a time includes everything that happened in that second. Look up only past
/// times.
interface IDeviceRegistry {
    event SiteAnnounced(SiteId indexed site, address indexed owner, int32 latitude, int32 longitude, bytes32 details);
    event LoggerInstalled(SiteId indexed site, DeviceId indexed device, SignedBy signedBy, bytes32 details, bytes key);
    /// @param details 0 if the part is out of service
    event PartAnnounced(SiteId indexed site, Part indexed part, uint8 indexed metric, bytes32 details);
    event SensorChecked(
        SiteId indexed site,
        uint8 indexed metric,
        bool passed,
        address checker,
        address witness,
        uint40 testedAt,
        int64 expected,
        int64 measured,
        uint64 tolerance,
        bytes32 details
    );

    error Devices_NoPlace(int32 latitude, int32 longitude);
    error Devices_SiteKnown(SiteId site);
    error Devices_NotOwner(SiteId site, address caller);
    error Devices_BadKey(bytes key);
    error Devices_LoggerKnown(SiteId site, DeviceId device);
    error Devices_LoggerUnknown(SiteId site, DeviceId device);
    error Devices_NotChecker(address checker, address caller);
    error Devices_NotIndependent(address witness);
    error Devices_NotQualified(address account);
    error Devices_CheckOutOfTime(uint256 testedAt, uint256 earliest, uint256 latest);
    error Devices_BadSignature(address witness);

    /// @notice Announces a site of the caller. Its place and owner never change: for another place, announce another
    /// site.
    function announceSite(int32 latitude, int32 longitude, bytes32 details) external returns (SiteId);

    /// @notice Puts a new logger into service, in place of the one before. Only the owner of the site can call. What is
    /// said of the logger never changes: with another key, it is another logger.
    function installLogger(SiteId site, DeviceId device, Logger calldata logger) external;

    /// @notice Announces a part in place of the one before. Only the owner of the site can call.
    /// @param metric its code in standards/reading.md; 0 for a logger
    /// @param details hash of the description of a sensor or calibration; for a logger, the id of one that was installed
    /// at this site before. 0 takes the part out of service
    function announcePart(SiteId site, Part part, uint8 metric, bytes32 details) external;

    /// @notice Records the test of a sensor. If it failed, the readings since the last passed check are in doubt, and
    /// so are later ones until a check passes. The calling checker and the witness must be two accounts with a
    /// credential in the field `instruments`, and the witness is not the owner.
    /// @dev INV-DEV-4, INV-DEV-5. Within CHECK_SECONDS of the test, and later than the last recorded one. So a signature
    /// counts once.
    /// @param signature of the witness, over the check as typed data (EIP-712)
    function recordCheck(Check calldata check, address witness, bytes calldata signature) external;

    /// @notice Whether a reading of this device for this time can be used: the device was in service at the site, with a
    /// sensor, and the reading is not in doubt. Doubt can still arise later.
    function isUsableAt(SiteId site, DeviceId device, uint8 metric, uint256 timestamp) external view returns (bool);

    /// @notice Whether the last check before a time, or the first one after it, failed.
    function isDoubtfulAt(SiteId site, uint8 metric, uint256 timestamp) external view returns (bool);

    /// @notice The device id of the logger, or the details of another part, in service at a time; otherwise 0.
    /// @dev INV-DEV-2: the answer for a past time never changes.
    function partAt(SiteId site, Part part, uint8 metric, uint256 timestamp) external view returns (bytes32);

    /// @notice Whether whoever signs for this device signed a reading.
    /// @param hash SHA-256 of the reading, see standards/reading.md
    function isSigned(
        SiteId site,
        DeviceId device,
        bytes32 hash,
        bytes calldata signature
    ) external view returns (bool);

    function siteOf(SiteId site) external view returns (Site memory);

    function loggerOf(SiteId site, DeviceId device) external view returns (Logger memory);

    function competence() external view returns (ICompetence);

    /// @notice The field of checkers and witnesses: `instruments`.
    function field() external view returns (FieldId);
}
