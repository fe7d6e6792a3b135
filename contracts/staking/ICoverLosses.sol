// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {PolicyId} from "../capital/IPolicyBook.sol";
import {AepId} from "../evidence/IEvidenceRegistry.sol";
import {Pack} from "../evidence/IWindowHistory.sol";

/// @notice Evidence of one window that was false, and the evidence to put in its place. Both are 0 for a window of which the evidence
/// was right.
struct Correction {
    AepId falseAep;
    AepId trueAep;
}

/// @title A cover's loss from false evidence
/// @notice Compares what a closed cover was paid with what it would have been paid on true evidence. True is only evidence that
/// was disputed and upheld by a ruling.
interface ICoverLosses {
    error Losses_UnknownBook(address book);
    /// @notice The cover can still be settled, or was cancelled.
    error Losses_NotClosed(address book, PolicyId policyId);
    error Losses_CorrectionCount(uint256 given, uint256 expected);
    /// @notice No ruling upheld this evidence, or the terms do not accept it.
    error Losses_NotUpheld(AepId aepId);
    /// @notice The two packs are not about the same window of the cover, or have the same value.
    error Losses_SameValue(AepId falseAep, AepId trueAep);

    /// @param corrections one for each part of the cover; one for a policy
    /// @param histories of a cover's parts, as `ICoverBook.settle` takes them; none for a policy
    function dueOf(
        address book,
        PolicyId policyId,
        Correction[] calldata corrections,
        Pack[][] calldata histories
    ) external view returns (uint256 dueAssets, uint256 paidAssets);
}
