// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AepId} from "../evidence/IEvidenceRegistry.sol";
import {IEvidenceBonds} from "../staking/IEvidenceBonds.sol";
import {CaseId} from "./IGrievanceRail.sol";
import {Ruling} from "./Ruling.sol";

enum HearingState {
    None,
    Drawing, // waits for the random number
    Sitting, // the panel commits, then gives its reasons and reveals
    FoundFalse,
    FoundTrue,
    Undecided // no panel was drawn, or it had no majority: the institutions can rule on a dispute
}

// The linter takes an enum for a whole word; it is a byte.
// solhint-disable-next-line gas-struct-packing
struct Hearing {
    // slot 0: 20 + 5 + 4 + 2 + 1 = 32 bytes
    address opener; // paid the fee
    uint40 openedAt;
    uint32 termsVersion; // of the grievance desk
    uint16 explained; // one bit for each seat whose reasons are published
    HearingState state;
    // slot 1
    uint64 drawBlock; // unix seconds, where panels are drawn by time
}

/// @title Rulings on disputed evidence: the first by the institutions, later ones by a drawn panel
/// @notice The institutions can void one report for each window of a feed. If a quorum signs that window again and
/// somebody disputes it, anyone can ask for a hearing. Arbiters are drawn by lot, and each publishes its reasons. More
/// than half of the panel void the evidence or uphold it. Only if that fails can the institutions void it.
/// @dev Should be the only holder of the registry's ADJUDICATOR role. Needs GRIEVANCE_CASES and GRIEVANCE_LEDGER too.
/// It uses the arbiters, panels, ledger and terms of complaints; the panel has the size of an appeal's. Arbiters commit,
/// recuse and reveal at `IGrievancePanels`, with the number `caseOf`. The ruling 1 says that the evidence is false, and
/// 0 that it is true. A hearing never makes a dispute longer. Works with the registries of all releases.
interface IEvidenceHearings {
    event HearingOpened(AepId indexed aepId, address indexed opener, uint256 feeAssets, uint64 drawBlock);
    event ReasonsPublished(AepId indexed aepId, address indexed arbiter, Ruling ruling, string reasons);
    event HearingClosed(AepId indexed aepId, HearingState state, uint256 falseVotes, uint256 trueVotes);

    /// @notice A report of this window was voided before. A panel decides on this one.
    error Hearings_SignedAgain(AepId aepId);
    /// @notice No report of this window was voided here. The institutions decide on this one.
    error Hearings_NotSignedAgain(AepId aepId);
    error Hearings_NotDisputed(AepId aepId);
    /// @notice The dispute ends before a hearing would. Extend the dispute first.
    error Hearings_TooLittleTime(AepId aepId, uint256 upheldAt, uint256 neededUntil);
    /// @notice The evidence is not final yet, was disputed, or is void.
    error Hearings_NotUndisputed(AepId aepId);
    /// @notice These bonds do not answer for the evidence until a hearing would end, or are of an earlier release.
    error Hearings_NotLiable(AepId aepId, address bonds);
    error Hearings_WrongState(AepId aepId, HearingState state);
    error Hearings_TooEarly(AepId aepId);
    error Hearings_NoReasons();
    /// @notice The caller did not commit to this ruling with these reasons.
    error Hearings_NotCommitted(AepId aepId, address caller);

    /// @notice Voids disputed evidence, once for each window of a feed. RULING role.
    function voidDisputed(AepId aepId, bytes32 reasonHash) external;

    /// @notice Decides a dispute, unless a hearing runs. RULING role. Voids only what `voidDisputed` could, or what a
    /// hearing left undecided.
    function rule(AepId aepId, bool upheld, bytes32 reasonHash) external;

    /// @notice Makes a dispute last 14 days longer, once. RULING role.
    function extendDispute(AepId aepId, bytes32 reasonHash) external;

    /// @notice Opens the one hearing that disputed evidence can have, if it was signed again. Anyone can call. The
    /// dispute must have HEARING_SECONDS left. The caller pays `feeAssets`, and must have approved the ledger.
    /// @dev The fee pays each arbiter whose vote counts, whatever the vote is. The rest returns to the caller. If the
    /// evidence is found false, the ledger's reserve makes good what was paid, as far as it can.
    function open(AepId aepId) external;

    /// @notice Opens a hearing on final evidence that nobody disputed. Anyone can call, while the signers' bonds are liable for
    /// HEARING_SECONDS more. It holds no payment. If the panel finds the evidence false, that counts as a proof. If the panel does not
    /// decide, anyone can open another hearing. The caller pays `feeAssets`, and as much again as a bond.
    /// @dev The bond returns unless the evidence is found true; then it goes to the ledger's reserve.
    /// @param bonds the contract that announced the signers' committee
    function openUndisputed(AepId aepId, IEvidenceBonds bonds) external;

    /// @notice Publishes the reasons that the caller committed to, once all commitments are in. Call it before
    /// revealing: a vote counts only with both, and the last reveal lets anyone close the hearing.
    function explain(AepId aepId, Ruling ruling, string calldata reasons, bytes32 salt) external;

    /// @notice Draws the panel, or closes the hearing when the panel is done or was not drawn in time. Anyone can call.
    function advance(AepId aepId) external returns (HearingState state);

    function hearingOf(AepId aepId) external view returns (Hearing memory);

    /// @notice Whether a report of the same feed and window was voided here.
    function isSignedAgain(AepId aepId) external view returns (bool);

    /// @notice The fee of a hearing that is opened now, in base units of the ledger's token.
    function feeAssets() external view returns (uint256);

    /// @notice The number of the latest hearing at the panels. It is a hash, so that no complaint has it.
    function caseOf(AepId aepId) external view returns (CaseId);
}
