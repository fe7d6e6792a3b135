// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {CountedEvidence, Reading, Verdict} from "../capital/covers/CountedEvidence.sol";
import {EvidenceGrade, ITermsStore, Terms} from "../capital/ITermsStore.sol";
import {PayoutFormula} from "../capital/PayoutFormula.sol";
import {AepId, Anchor, AnchorFlags, AnchorState, FeedId} from "../evidence/IEvidenceRegistry.sol";
import {IWindowHistory, Pack} from "../evidence/IWindowHistory.sol";
import {Answer, ICoverProducts, Product, ProductId} from "./ICoverProducts.sol";

/// @title Insurance products, and their payouts on evidence
contract CoverProducts is ICoverProducts {
    uint256 private constant MIN_REPORT_SECONDS = 30 days;
    /// @dev The longest dispute, and two weeks to settle on what it upheld.
    uint256 private constant SETTLING_SECONDS = 28 days + 14 days;

    /// @inheritdoc ICoverProducts
    IWindowHistory public immutable registry;
    /// @inheritdoc ICoverProducts
    ITermsStore public immutable termsStore;
    uint256 private immutable _challengeSeconds;

    mapping(ProductId => Product) private _products;

    constructor(IWindowHistory registry_, ITermsStore termsStore_) {
        (registry, termsStore) = (registry_, termsStore_);
        _challengeSeconds = registry_.challengeSeconds();
    }

    /// @inheritdoc ICoverProducts
    function publish(Product calldata product) external returns (ProductId productId) {
        productId = ProductId.wrap(keccak256(abi.encode(product)));
        if (_products[productId].minEql != 0) return productId;
        termsStore.feedPublishedIn(product.feedId); // reverts if unknown, as the next one
        termsStore.formulaOf(product.formulaId);
        if (ProductId.unwrap(product.insteadId) != 0) productOf(product.insteadId);
        if (product.minEql == 0 || product.minEql > 4) revert Products_EqlOutOfRange(product.minEql);
        if (product.reportSeconds < MIN_REPORT_SECONDS)
            revert Products_ReportTooShort(product.reportSeconds, MIN_REPORT_SECONDS);
        _products[productId] = product;
        emit ProductPublished(productId, product.feedId, abi.encode(product));
    }

    /// @inheritdoc ICoverProducts
    function productOf(ProductId productId) public view returns (Product memory product) {
        product = _products[productId];
        if (product.minEql == 0) revert Products_Unknown(productId);
    }

    /// @inheritdoc ICoverProducts
    function answerOf(
        ProductId productId,
        uint40 from,
        uint40 to,
        uint40 pausedSeconds,
        Pack[] calldata packs
    ) external view returns (Answer memory answer) {
        Product memory product = productOf(productId);
        uint256 deadline = uint256(to) + product.reportSeconds - pausedSeconds; // on the registry's running time
        if (product.paysAnyReading) {
            answer.isOver = registry.runningTime() >= deadline + _challengeSeconds + SETTLING_SECONDS;
            if (answer.isOver) return answer;
            if (packs.length == 0) revert Products_TooEarly(productId, from, to);
            _readHighest(answer, productId, product, from, to, packs);
        } else {
            Terms memory terms;
            (terms.feedId, terms.from, terms.to, terms.minEql) = (product.feedId, from, to, product.minEql);
            terms.evidence = product.acceptsProvisional ? EvidenceGrade.Provisional : EvidenceGrade.Final;
            Reading memory reading = CountedEvidence.read(registry, _challengeSeconds, terms, deadline, packs);
            answer.isOver = reading.verdict == Verdict.Counts || reading.verdict == Verdict.None;
            if (!answer.isOver) {
                // bonds cannot pay a pool back once another product counts
                if (ProductId.unwrap(product.insteadId) == 0) reading = _readDisputed(terms, deadline, packs);
                if (reading.verdict != Verdict.Counts) revert Products_TooEarly(productId, from, to);
            }
            if (reading.verdict == Verdict.Counts) _take(answer, product, reading.aepId, reading.value);
        }
    }

    /// @dev The reading that would count now if nobody had opened a brief dispute.
    function _readDisputed(
        Terms memory terms,
        uint256 deadline,
        Pack[] calldata packs
    ) private view returns (Reading memory) {
        uint256 upheldBefore = registry.runningTime() - _challengeSeconds + 1;
        return CountedEvidence.readAssuming(registry, _challengeSeconds, terms, deadline, packs, upheldBefore);
    }

    function _readHighest(
        Answer memory answer,
        ProductId productId,
        Product memory product,
        uint40 from,
        uint40 to,
        Pack[] calldata packs
    ) private view {
        for (uint256 i = 0; i < packs.length; ++i) {
            AepId aepId = packs[i].aepId;
            (FeedId feedId, Anchor memory anchor, AnchorState state) = registry.evidenceOf(aepId);
            bool counts =
                FeedId.unwrap(feedId) == FeedId.unwrap(product.feedId) &&
                    (state == AnchorState.Final || state == AnchorState.Upheld) &&
                    anchor.from >= from &&
                    anchor.to <= to &&
                    anchor.eql >= product.minEql &&
                    (product.acceptsProvisional || anchor.flags & AnchorFlags.PROVISIONAL == 0);
            if (!counts) revert Products_WrongReading(productId, aepId);
            _take(answer, product, aepId, anchor.value);
        }
    }

    /// @dev Keeps the reading that pays more.
    function _take(Answer memory answer, Product memory product, AepId aepId, int64 value) private view {
        (uint256 header, uint256[] memory words) = termsStore.formulaOf(product.formulaId);
        uint256 payoutWad = PayoutFormula.payoutWad(header, words, value);
        if (answer.hasReading && payoutWad <= answer.payoutWad) return;
        (answer.hasReading, answer.aepId, answer.value) = (true, aepId, value);
        answer.payoutWad = uint64(payoutWad); // at most 1e18
    }
}
