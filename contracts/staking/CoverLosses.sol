// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

import {CountedEvidence, Reading, Verdict} from "../capital/covers/CountedEvidence.sol";
import {CoverFormula} from "../capital/covers/CoverFormula.sol";
import {ICoverBook} from "../capital/covers/ICoverBook.sol";
import {PublishedCover} from "../capital/covers/ICoverStore.sol";
import {IPolicyBook, Policy, PolicyId, PolicyStatus} from "../capital/IPolicyBook.sol";
import {EvidenceGrade, ITermsStore, Readings, Terms} from "../capital/ITermsStore.sol";
import {PayoutFormula} from "../capital/PayoutFormula.sol";
import {AepId, Anchor, AnchorFlags, FeedId} from "../evidence/IEvidenceRegistry.sol";
import {IWindowHistory, Pack} from "../evidence/IWindowHistory.sol";
import {Correction, ICoverLosses} from "./ICoverLosses.sol";

/// @title A cover's loss from false evidence
/// @dev Holds nothing, and only reads.
contract CoverLosses is ICoverLosses {
    IPolicyBook public immutable policyBook;
    ICoverBook public immutable coverBook;
    IWindowHistory public immutable registry;

    constructor(IPolicyBook policyBook_, ICoverBook coverBook_) {
        (policyBook, coverBook) = (policyBook_, coverBook_);
        registry = coverBook_.registry();
    }

    /// @inheritdoc ICoverLosses
    function dueOf(
        address book,
        PolicyId policyId,
        Correction[] calldata corrections,
        Pack[][] calldata histories
    ) external view returns (uint256 dueAssets, uint256 paidAssets) {
        if (book != address(policyBook) && book != address(coverBook)) revert Losses_UnknownBook(book);
        Policy memory policy = IPolicyBook(book).policyOf(policyId);
        PolicyStatus status = policy.status;
        if (status != PolicyStatus.Paid && status != PolicyStatus.Zero && status != PolicyStatus.Lapsed)
            revert Losses_NotClosed(book, policyId);
        paidAssets = policy.paidAssets;
        dueAssets =
            book == address(policyBook)
                ? _policyDue(policy, corrections)
                : _coverDue(coverBook.termsStore().coverAt(policy.termsIndex), corrections, histories);
    }

    function _policyDue(Policy memory policy, Correction[] calldata corrections) private view returns (uint256 due) {
        if (corrections.length != 1) revert Losses_CorrectionCount(corrections.length, 1);
        ITermsStore store = policyBook.termsStore();
        (Terms memory terms, , ) = store.termsAt(policy.termsIndex);
        (uint256 header, uint256[] memory words) = store.formulaOf(terms.formulaId);
        due = _payout(terms, header, words, _trueValue(terms, corrections[0]));
        // what it was paid may rest on another reading inside its window
        if (terms.readings == Readings.Any) due = Math.max(due, policy.paidAssets);
    }

    function _coverDue(
        PublishedCover memory cover,
        Correction[] calldata corrections,
        Pack[][] calldata histories
    ) private view returns (uint256) {
        uint256 count = cover.parts.length;
        if (corrections.length != count) revert Losses_CorrectionCount(corrections.length, count);
        if (histories.length != count) revert ICoverBook.Covers_HistoryCount(histories.length, count);
        uint256[] memory payouts = new uint256[](count);
        for (uint256 i = 0; i < count; ++i) {
            Terms memory part = cover.parts[i];
            int64 value;
            if (AepId.unwrap(corrections[i].falseAep) != 0) {
                value = _trueValue(part, corrections[i]);
            } else {
                Reading memory reading = _counted(part, cover.pausedSeconds, histories[i]);
                if (reading.verdict != Verdict.Counts) continue;
                value = reading.value;
            }
            payouts[i] = _payout(part, cover.formulas[i].header, cover.formulas[i].words, value);
        }
        return CoverFormula.due(cover.terms, cover.parts, payouts);
    }

    function _counted(
        Terms memory part,
        uint256 pausedSeconds,
        Pack[] calldata history
    ) private view returns (Reading memory) {
        uint256 deadline = part.reportingDeadline - pausedSeconds;
        return CountedEvidence.read(registry, registry.challengeSeconds(), part, deadline, history);
    }

    function _payout(
        Terms memory terms,
        uint256 header,
        uint256[] memory words,
        int64 value
    ) private pure returns (uint256) {
        return PayoutFormula.payout(header, terms.coverAssets, PayoutFormula.payoutWad(header, words, value));
    }

    function _trueValue(Terms memory terms, Correction calldata correction) private view returns (int64) {
        (FeedId feedId, Anchor memory found, ) = registry.evidenceOf(correction.trueAep);
        bool isAccepted =
            found.flags & AnchorFlags.UPHELD != 0 &&
                found.eql >= terms.minEql &&
                (terms.evidence == EvidenceGrade.Provisional || found.flags & AnchorFlags.PROVISIONAL == 0);
        if (!isAccepted) revert Losses_NotUpheld(correction.trueAep);
        (FeedId falseFeed, Anchor memory wrong, ) = registry.evidenceOf(correction.falseAep);
        bool isSameWindow =
            FeedId.unwrap(feedId) == FeedId.unwrap(terms.feedId) &&
                FeedId.unwrap(falseFeed) == FeedId.unwrap(terms.feedId) &&
                found.from == wrong.from &&
                found.to == wrong.to &&
                _fits(terms, found);
        if (!isSameWindow || found.value == wrong.value)
            revert Losses_SameValue(correction.falseAep, correction.trueAep);
        return found.value;
    }

    function _fits(Terms memory terms, Anchor memory anchor) private pure returns (bool) {
        if (terms.readings == Readings.Any) return anchor.from >= terms.from && anchor.to <= terms.to;
        return anchor.from == terms.from && anchor.to == terms.to;
    }
}
