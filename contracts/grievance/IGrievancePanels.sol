// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IArbiterRegister} from "./IArbiterRegister.sol";
import {CaseId} from "./IGrievanceRail.sol";
import {Ruling} from "./Ruling.sol";

enum SeatState {
    Seated,
    Committed,
    Revealed,
    Recused
}

struct Seat {
    // 20 + 1 + 1 = 22 bytes
    address arbiter;
    SeatState state;
    Ruling ruling; // once revealed
}

struct Panel {
    // 5 + 5 + 5 × 1 = 15 bytes
    uint40 commitBy; // 0: not drawn
    uint40 revealBy;
    uint8 requested; // remedies that can be given
    uint8 size;
    uint8 committed; // and not yet revealed
    uint8 revealed;
    uint8 recused;
}

/// @notice The list that a panel is drawn from, and the case it is drawn for.
struct Draw {
    CaseId caseId;
    uint8 instance; // 1: the first panel, 2: the one of the appeal
    uint8 size;
    uint8 leastLevel;
    uint8 requested;
    uint40 filedAt; // the register as it was before this second is drawn from
    uint32 commitSeconds;
    uint32 revealSeconds;
    uint64 drawBlock; // fixed before it was mined
    address[3] parties; // who can never sit: complainant, filer, respondent
    bytes32[] topics; // who declared a conflict with one of these cannot sit; nor can the account at Topics.APPELLANT
}

/// @title Panels of arbiters: draw, commit, reveal
/// @notice The draw uses the arbiter register as it was before the case was opened. It shuffles the list with the hash
/// of a block that was fixed in advance, and takes the first arbiters who are free to sit. Each arbiter commits to a
/// ruling and its reasons, and reveals both after all have committed or the time to commit is over. The seat of an
/// arbiter who recuses in time stays empty.
/// @dev The seed is keccak256(abi.encode("Nexus Grievance draw", chainid, this, caseId, instance, blockHash)). A
/// commitment is keccak256(abi.encode("Nexus Grievance ruling", chainid, this, caseId, instance, arbiter, ruling,
/// reasonsHash, salt)), so nobody can copy it, or use it in another case. See standards/grievance.md.
interface IGrievancePanels {
    event PanelDrawn(
        CaseId indexed caseId,
        uint8 instance,
        uint64 drawBlock,
        bytes32 blockHash,
        address[] arbiters,
        uint40 commitBy,
        uint40 revealBy
    );
    event PanelTooSmall(CaseId indexed caseId, uint8 instance, uint8 free, uint8 size);
    event Recused(CaseId indexed caseId, uint8 instance, address indexed arbiter);
    event RulingCommitted(CaseId indexed caseId, uint8 instance, address indexed arbiter, bytes32 commitment);
    event RulingRevealed(
        CaseId indexed caseId,
        uint8 instance,
        address indexed arbiter,
        Ruling ruling,
        bytes32 reasonsHash
    );

    error Panels_Drawn(CaseId caseId, uint8 instance);
    error Panels_NoHash(uint256 blockNumber);
    error Panels_NotSeated(CaseId caseId, address arbiter);
    error Panels_NoCommitment();
    error Panels_WrongState(CaseId caseId, address arbiter, SeatState state);
    error Panels_CommitsOver(CaseId caseId, uint256 commitBy);
    error Panels_CommitsRun(CaseId caseId, uint256 commitBy);
    error Panels_RevealsOver(CaseId caseId, uint256 revealBy);
    error Panels_UnsoundRuling(Ruling ruling, uint8 requested);
    error Panels_WrongReveal(bytes32 commitment, bytes32 expected);

    /// @notice Draws a panel. Restricted. Returns false and draws none if too few of the first MOST_DEALT arbiters are
    /// free.
    function draw(Draw calldata draw_) external returns (bool drawn);

    /// @notice Commits to a ruling, once. Only for arbiters of the case's latest panel.
    function commit(CaseId caseId, bytes32 commitment) external;

    /// @notice Leaves the caller's seat empty, without penalty or pay. Only for arbiters who have not committed.
    function recuse(CaseId caseId) external;

    /// @notice Reveals the ruling that the caller committed to.
    function reveal(CaseId caseId, Ruling ruling, bytes32 reasonsHash, bytes32 salt) external;

    function panelOf(CaseId caseId, uint8 instance) external view returns (Panel memory);

    function seatsOf(CaseId caseId, uint8 instance) external view returns (Seat[] memory);

    function commitmentOf(CaseId caseId, uint8 instance, address arbiter) external view returns (bytes32);

    /// @notice Whether the time to commit is over.
    function areCommitsOver(CaseId caseId, uint8 instance) external view returns (bool);

    /// @notice Whether the time to reveal is over.
    function isOver(CaseId caseId, uint8 instance) external view returns (bool);

    /// @notice Returns the panel's ruling so far, and how many arbiters have revealed.
    function resultOf(CaseId caseId, uint8 instance) external view returns (Ruling ruling, uint8 revealed);

    /// @notice Returns the compensation that every seat of the first panel awarded, without other remedies. It is 0 if a seat
    /// dismissed, recused or did not reveal.
    function unanimousAwardOf(CaseId caseId) external view returns (Ruling);

    /// @notice Returns the block that a draw fixed to `drawBlock` uses now, and its hash, or 0 if it cannot be read
    /// now.
    function drawBlockAt(uint64 drawBlock) external view returns (uint64 blockNumber, bytes32 blockHash);

    /// @notice Whether draws are fixed to a time instead of a block. If so, `drawBlock` of a draw is in unix seconds,
    /// and `drawBlockAt` and `PanelDrawn` give the round of the random beacon, and its random number instead of a hash
    /// (see TimedPanels).
    function isTimed() external view returns (bool);

    function seedOf(CaseId caseId, uint8 instance, bytes32 blockHash) external view returns (bytes32);

    function commitmentFor(
        CaseId caseId,
        uint8 instance,
        address arbiter,
        Ruling ruling,
        bytes32 reasonsHash,
        bytes32 salt
    ) external view returns (bytes32);

    function register() external view returns (IArbiterRegister);
}
