// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AepId, FeedId, IEvidenceRegistry} from "../evidence/IEvidenceRegistry.sol";
import {FormulaId, ITermsStore, TermsHash} from "./ITermsStore.sol";

/// @notice ERC-721 token id: `address pool | uint96 nonce`. So each nonce binds once, and the id names the pool.
type PolicyId is uint256;

enum PolicyStatus {
    None,
    Active,
    Paid, // paid all that the formula can pay, or closed on final evidence after a payment
    Zero, // closed on final evidence without any payment
    Lapsed, // closed without evidence of its window, after the reporting deadline
    Cancelled // the nonce was cancelled before anyone bound it
}

struct Quote {
    TermsHash termsHash;
    address holder;
    uint256 premium; // assets
    address pool;
    uint96 nonce; // unique within the pool
    uint40 expiry; // unix seconds, inclusive; postponed if it falls into a pause
}

/// @notice One word in storage: 96 + 96 + 32 + 24 + 8 bits. The holder is the ERC-721 owner.
struct Policy {
    uint96 paidAssets; // <= the most its terms can pay; grows only
    uint96 premiumAssets;
    uint32 pausedSecondsAtBind; // of book and registry together
    uint24 termsIndex;
    PolicyStatus status;
}

/// @title Parametric insurance policies
/// @notice An underwriter of a pool signs a Quote (EIP-712, domain ("Nexus Policy", "1", chainid, this)):
/// `Quote(bytes32 termsHash,address holder,uint256 premium,address pool,uint96 nonce,uint40 expiry)`. The resulting
/// policy pays by a formula when evidence is anchored, to whoever owns its token at that time. The amount does not
/// depend on who calls or in what order.
///
/// Evidence *qualifies* for a policy if it belongs to the terms' feed, has at least their evidence level, is not
/// provisional (unless they allow that), and covers the policy's window (or, where the terms accept any reading, a
/// window inside it). It *pays* if it is also final or upheld.
/// @dev Assumes a registry that never changes the value, window, level or flags of an anchor, and never leaves the
/// states Final, Upheld and Void. A pause stops bind, settle, lapse and release for at most 72 hours, and extends every
/// deadline by as long. One deadline is not extended: the last moment to bind, because the policy's window does not
/// wait. Holding evidence and cancelling quotes cannot be paused.
interface IPolicyBook {
    event PolicyBound(
        PolicyId indexed policyId,
        TermsHash indexed termsHash,
        address indexed holder,
        address pool,
        uint256 premiumAssets,
        uint256 mostAssets
    );
    /// @param paidAssets what this settlement paid; 0 if final evidence pays nothing more
    event Settled(
        PolicyId indexed policyId,
        AepId indexed aepId,
        address indexed paidTo,
        FormulaId formulaId,
        int64 value,
        uint64 payoutWad,
        uint256 paidAssets
    );
    event PolicyClosed(PolicyId indexed policyId, PolicyStatus status, uint256 releasedAssets);
    event PolicyHeld(PolicyId indexed policyId, AepId indexed aepId, address indexed by);
    event PolicyReleased(PolicyId indexed policyId, AepId indexed aepId);
    event NonceCancelled(address indexed pool, uint96 indexed nonce, PolicyId indexed policyId);
    event PoolListed(address indexed pool);

    error Policies_UnknownPool(address pool);
    error Policies_ForeignPool(address pool, address book);
    error Policies_QuoteExpired(uint256 expiry, uint256 timestamp);
    error Policies_NonceUsed(address pool, uint96 nonce, PolicyStatus status);
    error Policies_NotUnderwriter(address pool, address account);
    error Policies_BadSignature(address underwriter);
    error Policies_TooLate(uint256 from, uint256 earliest);
    error Policies_WrongAsset(address asset, address poolAsset);
    error Policies_PremiumTooLarge(uint256 premium, uint256 most);
    error Policies_NotActive(PolicyId policyId, PolicyStatus status);
    error Policies_EvidenceNotFinal(AepId aepId, uint8 state);
    error Policies_WrongFeed(AepId aepId, FeedId feedId, FeedId expected);
    error Policies_WrongWindow(AepId aepId, uint256 from, uint256 to);
    error Policies_EqlTooLow(AepId aepId, uint256 eql, uint256 least);
    error Policies_Provisional(AepId aepId);
    error Policies_NothingDue(PolicyId policyId, uint256 dueAssets, uint256 paidAssets);
    error Policies_TooEarly(PolicyId policyId, uint256 deadline, uint256 timestamp);
    error Policies_Held(PolicyId policyId, uint256 openHolds);
    error Policies_NotOpen(AepId aepId, uint8 state);
    error Policies_StillOpen(AepId aepId, uint8 state);
    error Policies_AlreadyHeld(PolicyId policyId, AepId aepId);
    error Policies_NotHeld(PolicyId policyId, AepId aepId);

    /// @notice Takes the premium from the caller, mints the policy to the quote's holder and locks the most that it can
    /// pay.
    /// @param underwriter who signed the quote: an account, or a contract by ERC-1271
    /// @dev Does not call `onERC721Received`. So a holder can be paid without knowing about tokens, and no foreign code
    /// runs while the policy is bound.
    function bind(Quote calldata quote, address underwriter, bytes calldata signature) external returns (PolicyId);

    /// @notice Pays what `aepId` makes due, less what was already paid. Reverts if that is nothing. Closes the policy
    /// once it has paid all it can.
    function settle(PolicyId policyId, AepId aepId) external returns (uint256 paidAssets);

    /// @notice Settles final, non-provisional evidence of the policy's whole window, even if it pays 0, and closes the
    /// policy.
    /// @dev Settle other final evidence first: after this the policy never pays again. `hold` protects what open
    /// evidence may make due.
    function lapse(PolicyId policyId, AepId aepId) external returns (uint256 paidAssets);

    /// @notice Closes a policy without evidence, once the reporting deadline has passed, extended by all pauses since
    /// the policy was bound.
    function lapse(PolicyId policyId) external;

    /// @notice While qualifying evidence is open (anchored or disputed), keeps the policy from lapsing and a proportion
    /// of the pool's capital from leaving. Anyone can call. Cannot be paused.
    function hold(PolicyId policyId, AepId aepId) external;

    /// @notice Ends a hold whose evidence is no longer open, after paying what it makes due. Both happen in one call,
    /// so no depositor can leave in between. Anyone can call.
    function release(PolicyId policyId, AepId aepId) external returns (uint256 paidAssets);

    /// @notice Cancels a nonce that nobody has bound. Only for underwriters of the pool.
    function cancelNonce(address pool, uint96 nonce) external;

    /// @notice Lets the underwriters of a pool sell policies here. Restricted.
    function listPool(address pool) external;

    function registry() external view returns (IEvidenceRegistry);

    function termsStore() external view returns (ITermsStore);

    /// @notice Returns the asset of a listed pool, or zero if the pool is not listed.
    function assetOf(address pool) external view returns (address asset);

    function policyOf(PolicyId policyId) external view returns (Policy memory);

    function poolOf(PolicyId policyId) external pure returns (address);

    function policyIdOf(address pool, uint96 nonce) external pure returns (PolicyId);

    function openHoldsOf(PolicyId policyId) external view returns (uint256);

    function isHeldBy(PolicyId policyId, AepId aepId) external view returns (bool);

    /// @notice Returns when `lapse` without evidence becomes possible, as far as is known now: a pause postpones it.
    function lapsesAt(PolicyId policyId) external view returns (uint256);

    /// @notice Seconds of all pauses so far, of this book and of the registry. Where they overlap, both count.
    function allPausedSeconds() external view returns (uint40);

    function quoteDigest(Quote calldata quote) external view returns (bytes32);
}
