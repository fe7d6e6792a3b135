// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {PolicyId} from "../capital/IPolicyBook.sol";
import {AepId} from "../evidence/IEvidenceRegistry.sol";
import {Pack} from "../evidence/IWindowHistory.sol";
import {Correction} from "./ICoverLosses.sol";

/// @notice Identifies a pot: the configuration whose bonds were slashed, and a number: `uint32 configVersion | uint32 number`.
type PotId is uint64;

/// @notice The bonds of one committee that were slashed within one liability.
struct Pot {
    uint256 assets; // 0 until somebody was slashed
    uint40 closesAt; // losses can be reported before
    bool isDivided;
    uint96 coverLosses;
    uint96 poolLosses;
}

// solhint-disable-next-line gas-struct-packing
struct Loss {
    uint96 assets;
    PotId potId;
    uint8 corrections; // windows that were corrected
    bool isOfPool;
    bool isPaid;
}

/// @title Slashed bonds go to those whom the false evidence harmed
/// @notice A committee's slashed bonds within one liability form one pot. Until it closes, anyone can report what false evidence of
/// this committee cost a closed cover, or cost a pool that paid too much. Then the pot is divided: covers first, by loss, then
/// pools, by loss. The rest goes to the commons. Nobody gets more than the loss.
interface ICompensation {
    event LossReported(
        PotId indexed potId,
        address indexed book,
        PolicyId indexed policyId,
        uint256 assets,
        bool ofPool
    );
    event PotDivided(PotId indexed potId, uint256 coverAssets, uint256 poolAssets, uint256 commonsAssets);
    event LossCompensated(address indexed book, PolicyId indexed policyId, address indexed to, uint256 assets);

    /// @notice No proved offence of this pot's committee anchored this evidence.
    error Compensation_NoOffence(AepId aepId);
    error Compensation_Closed(PotId potId, uint256 closedAt);
    error Compensation_NotClosed(PotId potId, uint256 closesAt);
    error Compensation_NothingLost(address book, PolicyId policyId);
    /// @notice A loss is reported with as many corrected windows already.
    error Compensation_AlreadyReported(address book, PolicyId policyId);
    /// @notice The cover pays in another token than that of the bonds.
    error Compensation_OtherAsset(address book, PolicyId policyId);
    /// @notice It is empty, or divided already.
    error Compensation_NothingToDivide(PotId potId);
    error Compensation_NotDivided(PotId potId);
    error Compensation_NothingDue(address book, PolicyId policyId);

    /// @notice Reports the loss of a closed cover, or of its pool. Anyone can call. A report that corrects more windows replaces
    /// one that corrects fewer.
    /// @param corrections and `histories` as `ICoverLosses.dueOf` takes them
    function reportLoss(
        address book,
        PolicyId policyId,
        Correction[] calldata corrections,
        Pack[][] calldata histories
    ) external;

    /// @notice Divides a closed pot, and pays the commons. Anyone can call.
    function divide(PotId potId) external;

    /// @notice Pays a cover's owner, or its pool, from a divided pot. Anyone can call.
    function compensate(address book, PolicyId policyId) external returns (uint256 assets);

    function potOf(PotId potId) external view returns (Pot memory);

    function lossOf(address book, PolicyId policyId) external view returns (Loss memory);
}
