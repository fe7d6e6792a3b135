// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {SignatureChecker} from "@openzeppelin/contracts/utils/cryptography/SignatureChecker.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

import {IWindowHistory, Pack} from "../../evidence/IWindowHistory.sol";
import {ExpiringPause} from "../../safety/ExpiringPause.sol";
import {Policy, PolicyId, PolicyStatus} from "../IPolicyBook.sol";
import {IRiskPool} from "../IRiskPool.sol";
import {Terms} from "../ITermsStore.sol";
import {PayoutFormula} from "../PayoutFormula.sol";
import {CountedEvidence, Reading, Verdict} from "./CountedEvidence.sol";
import {CoverFormula} from "./CoverFormula.sol";
import {CoverQuote, ICoverBook} from "./ICoverBook.sol";
import {Formula, ICoverStore, PublishedCover} from "./ICoverStore.sol";

/// @title Policies whose payout depends only on their evidence
/// @dev Every function that moves money is non-reentrant here, and the pool guards itself.
contract CoverBook is ICoverBook, ERC721, EIP712, ExpiringPause, ReentrancyGuardTransient {
    /// @dev In storage one word: 96 + 96 + 24 + 8 + 8 bits.
    struct Cover {
        uint96 paidAssets; // grows only
        uint96 premiumAssets;
        uint24 termsIndex;
        bool isExposed; // then all that it can still pay is
        PolicyStatus status;
    }

    /// @dev The amounts that follow from a cover's evidence now.
    struct Outlook {
        uint256 dueAssets; // for certain
        uint256 mostAssets; // whatever is still open
        bool hasOpenEvidence;
        bool hadEvidence;
    }

    bytes32 internal constant QUOTE_TYPEHASH = keccak256(
        "CoverQuote(bytes32 coverHash,address holder,uint256 premium,address pool,uint96 nonce,uint40 expiry)"
    );
    uint256 internal constant MAX_PREMIUM = type(uint96).max;

    /// @inheritdoc ICoverBook
    IWindowHistory public immutable registry;
    /// @inheritdoc ICoverBook
    ICoverStore public immutable termsStore;
    uint256 private immutable _challengeSeconds;

    mapping(PolicyId policyId => Cover) private _covers;
    /// @inheritdoc ICoverBook
    mapping(address pool => address asset) public assetOf;

    constructor(
        address authority,
        ICoverStore coverStore
    ) ERC721("Nexus Cover", "NXC") EIP712("Nexus Cover", "1") AccessManaged(authority) {
        registry = IWindowHistory(address(coverStore.registry()));
        termsStore = coverStore;
        _challengeSeconds = registry.challengeSeconds();
    }

    /// @inheritdoc ICoverBook
    function bind(
        CoverQuote calldata quote,
        address underwriter,
        bytes calldata signature
    ) external nonReentrant whenNotPaused returns (PolicyId policyId) {
        policyId = _checkQuote(quote, underwriter, signature);
        (uint24 termsIndex, address asset, uint40 bindBy, uint256 mostAssets) = termsStore.bindingOf(quote.coverHash);
        if (block.timestamp > bindBy) revert Covers_TooLate(bindBy, block.timestamp);
        address poolAsset = assetOf[quote.pool];
        if (asset != poolAsset) revert Covers_WrongAsset(asset, poolAsset);
        _covers[policyId] = Cover({
            paidAssets: 0,
            premiumAssets: uint96(quote.premium), // checked above
            termsIndex: termsIndex,
            status: PolicyStatus.Active,
            isExposed: false
        });
        _mint(quote.holder, PolicyId.unwrap(policyId));
        emit CoverBound(policyId, quote.coverHash, quote.holder, quote.premium, mostAssets);
        IRiskPool(quote.pool).lock(PolicyId.unwrap(policyId), underwriter, _msgSender(), quote.premium, mostAssets);
    }

    /// @inheritdoc ICoverBook
    /// @dev INV-CAP-26: the payout is that of the evidence that counts, whoever calls, when, and how often. For what is due only
    /// grows, and the cover closes only once it is all that can become due.
    function settle(
        PolicyId policyId,
        Pack[][] calldata histories
    ) external nonReentrant whenNotPaused returns (uint256 paidAssets) {
        Cover memory cover = _activeCover(policyId);
        PublishedCover memory published = termsStore.coverAt(cover.termsIndex);
        Outlook memory outlook = _readAll(policyId, published, histories, true);
        paidAssets = outlook.dueAssets - cover.paidAssets;
        bool isOver = outlook.dueAssets == outlook.mostAssets;
        if (paidAssets == 0 && !isOver) revert Covers_NothingDue(policyId, outlook.dueAssets, cover.paidAssets);

        if (cover.isExposed) _setExposed(policyId, cover, published, false);
        address paidTo = ownerOf(PolicyId.unwrap(policyId));
        cover.paidAssets = uint96(outlook.dueAssets); // at most what the cover can pay, which is within 96 bits
        emit CoverSettled(policyId, paidTo, paidAssets);
        if (isOver) {
            PolicyStatus status = outlook.hadEvidence ? PolicyStatus.Zero : PolicyStatus.Lapsed;
            _close(policyId, cover, cover.paidAssets == 0 ? status : PolicyStatus.Paid, published.mostAssets);
        } else {
            _covers[policyId] = cover;
        }
        if (paidAssets != 0) IRiskPool(poolOf(policyId)).pay(PolicyId.unwrap(policyId), paidTo, paidAssets);
    }

    /// @inheritdoc ICoverBook
    function expose(PolicyId policyId, Pack[][] calldata histories) external nonReentrant {
        Cover memory cover = _activeCover(policyId);
        PublishedCover memory published = termsStore.coverAt(cover.termsIndex);
        Outlook memory outlook = _readAll(policyId, published, histories, false);
        bool exposed = outlook.hasOpenEvidence || outlook.dueAssets > cover.paidAssets;
        if (exposed == cover.isExposed) revert Covers_ExposureSame(policyId, exposed);
        _setExposed(policyId, cover, published, exposed);
        _covers[policyId] = cover;
    }

    /// @inheritdoc ICoverBook
    /// @dev To the pool the refund is a payment out of what was locked, and the premium is earned: any pool can do that. The token
    /// is burnt, so that nobody can sell a cover and cancel it first.
    function cancel(PolicyId policyId) external nonReentrant whenNotPaused returns (uint256 refundAssets) {
        Cover memory cover = _activeCover(policyId);
        address holder = ownerOf(PolicyId.unwrap(policyId));
        if (holder != _msgSender()) revert Covers_NotHolder(policyId, _msgSender());
        PublishedCover memory published = termsStore.coverAt(cover.termsIndex);
        refundAssets = _refundOf(cover, published);
        if (refundAssets == 0) revert Covers_NoRefund(policyId);
        _burn(PolicyId.unwrap(policyId));
        emit CoverCancelled(policyId, holder, refundAssets);
        _close(policyId, cover, PolicyStatus.Cancelled, published.mostAssets - refundAssets);
        IRiskPool(poolOf(policyId)).pay(PolicyId.unwrap(policyId), holder, refundAssets);
    }

    /// @inheritdoc ICoverBook
    function cancelNonce(address pool, uint96 nonce) external {
        if (assetOf[pool] == address(0)) revert Covers_UnknownPool(pool);
        if (!IRiskPool(pool).isUnderwriter(_msgSender())) revert Covers_NotUnderwriter(pool, _msgSender());
        PolicyId policyId = _unusedId(pool, nonce);
        _covers[policyId].status = PolicyStatus.Cancelled;
        emit NonceCancelled(pool, nonce, policyId);
    }

    /// @inheritdoc ICoverBook
    function listPool(address pool) external restricted {
        address itsBook = IRiskPool(pool).book();
        if (itsBook != address(this)) revert Covers_ForeignPool(pool, itsBook);
        assetOf[pool] = IRiskPool(pool).asset();
        emit PoolListed(pool);
    }

    /// @inheritdoc ICoverBook
    function refundOf(PolicyId policyId) external view returns (uint256) {
        Cover memory cover = _activeCover(policyId);
        return _refundOf(cover, termsStore.coverAt(cover.termsIndex));
    }

    /// @inheritdoc ICoverBook
    function policyOf(PolicyId policyId) external view returns (Policy memory) {
        Cover memory cover = _covers[policyId];
        return Policy(cover.paidAssets, cover.premiumAssets, 0, cover.termsIndex, cover.status);
    }

    /// @inheritdoc ICoverBook
    function isExposed(PolicyId policyId) external view returns (bool) {
        return _covers[policyId].isExposed;
    }

    /// @inheritdoc ICoverBook
    function allPausedSeconds() external view returns (uint40) {
        return pausedSeconds() + termsStore.registry().pausedSeconds();
    }

    /// @inheritdoc ICoverBook
    function poolOf(PolicyId policyId) public pure returns (address) {
        return address(uint160(PolicyId.unwrap(policyId) >> 96));
    }

    /// @inheritdoc ICoverBook
    function policyIdOf(address pool, uint96 nonce) public pure returns (PolicyId) {
        return PolicyId.wrap((uint256(uint160(pool)) << 96) | nonce);
    }

    /// @inheritdoc ICoverBook
    /// @dev All fields are of one word, so that the struct's ABI encoding is its EIP-712 encoding.
    function quoteDigest(CoverQuote calldata quote) public view returns (bytes32) {
        return _hashTypedDataV4(keccak256(abi.encode(QUOTE_TYPEHASH, quote)));
    }

    function _checkQuote(
        CoverQuote calldata quote,
        address underwriter,
        bytes calldata signature
    ) private view returns (PolicyId policyId) {
        if (assetOf[quote.pool] == address(0)) revert Covers_UnknownPool(quote.pool);
        if (block.timestamp > quote.expiry && block.timestamp > _movedByPause(quote.expiry)) {
            revert Covers_QuoteExpired(quote.expiry, block.timestamp);
        }
        if (quote.premium > MAX_PREMIUM) revert Covers_PremiumTooLarge(quote.premium, MAX_PREMIUM);
        policyId = _unusedId(quote.pool, quote.nonce);
        bytes32 digest = quoteDigest(quote);
        // the account's own key first: cheaper, and right for accounts that also have code (EIP-7702)
        (address signer, ECDSA.RecoverError err, ) = ECDSA.tryRecoverCalldata(digest, signature);
        if (err == ECDSA.RecoverError.NoError && signer == underwriter) return policyId;
        if (!SignatureChecker.isValidERC1271SignatureNowCalldata(underwriter, digest, signature)) {
            revert Covers_BadSignature(underwriter);
        }
    }

    function _unusedId(address pool, uint96 nonce) private view returns (PolicyId policyId) {
        policyId = policyIdOf(pool, nonce);
        PolicyStatus status = _covers[policyId].status;
        if (status != PolicyStatus.None) revert Covers_NonceUsed(pool, nonce, status);
    }

    function _activeCover(PolicyId policyId) private view returns (Cover memory cover) {
        cover = _covers[policyId];
        if (cover.status != PolicyStatus.Active) revert Covers_NotActive(policyId, cover.status);
    }

    /// @dev Reads the cover twice: with nothing for each part that is not certain yet, and with the most it can pay.
    function _readAll(
        PolicyId policyId,
        PublishedCover memory published,
        Pack[][] calldata histories,
        bool isLogged
    ) private returns (Outlook memory outlook) {
        uint256 count = published.parts.length;
        if (histories.length != count) revert Covers_HistoryCount(histories.length, count);
        uint256[] memory due = new uint256[](count);
        uint256[] memory most = new uint256[](count);
        for (uint256 i = 0; i < count; ++i) {
            Terms memory part = published.parts[i];
            Reading memory reading = CountedEvidence.read(
                registry,
                _challengeSeconds,
                part,
                part.reportingDeadline - published.pausedSeconds,
                histories[i]
            );
            if (reading.verdict == Verdict.None) continue;
            most[i] = _payoutOf(part, published.formulas[i], reading);
            if (reading.verdict == Verdict.Open) outlook.hasOpenEvidence = true;
            if (reading.verdict != Verdict.Counts) continue;
            due[i] = most[i];
            outlook.hadEvidence = true;
            if (isLogged) emit EvidenceCounted(policyId, reading.aepId, i, reading.value, due[i]);
        }
        outlook.dueAssets = CoverFormula.due(published.terms, published.parts, due);
        outlook.mostAssets = CoverFormula.due(published.terms, published.parts, most);
    }

    /// @dev The payout of a part; the most it can pay while that is not certain.
    function _payoutOf(
        Terms memory part,
        Formula memory formula,
        Reading memory reading
    ) private pure returns (uint256) {
        uint256 wad =
            reading.verdict == Verdict.Counts
                ? PayoutFormula.payoutWad(formula.header, formula.words, reading.value)
                : PayoutFormula.mostWad(formula.words);
        return PayoutFormula.payout(formula.header, part.coverAssets, wad);
    }

    /// @dev Of the premium, rounded down; never more than is locked.
    function _refundOf(Cover memory cover, PublishedCover memory published) private view returns (uint256) {
        uint256 left = Math.saturatingSub(published.parts[0].from, block.timestamp);
        uint256 refundSeconds = published.terms.refundSeconds;
        if (left == 0 || refundSeconds == 0) return 0;
        // 96 + 14 + 32 bits
        uint256 part = uint256(published.terms.refundBps) * Math.min(left, refundSeconds);
        uint256 refundAssets = (cover.premiumAssets * part) / (CoverFormula.ONE_BPS * refundSeconds);
        return Math.min(refundAssets, published.mostAssets);
    }

    /// @dev The pool's transfer comes after it.
    function _close(PolicyId policyId, Cover memory cover, PolicyStatus status, uint256 leftAssets) private {
        uint256 releasedAssets = leftAssets - cover.paidAssets;
        cover.status = status;
        _covers[policyId] = cover;
        emit CoverClosed(policyId, status, releasedAssets);
        IRiskPool(poolOf(policyId)).close(PolicyId.unwrap(policyId), releasedAssets, cover.premiumAssets);
    }

    /// @dev In the pool, and in memory.
    function _setExposed(PolicyId policyId, Cover memory cover, PublishedCover memory published, bool exposed) private {
        cover.isExposed = exposed;
        uint256 assets = published.mostAssets - cover.paidAssets;
        IRiskPool(poolOf(policyId)).expose(PolicyId.unwrap(policyId), assets, exposed);
    }
}
