// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {FormulaId, ITermsStore} from "../capital/ITermsStore.sol";
import {AepId, FeedId} from "../evidence/IEvidenceRegistry.sol";
import {IWindowHistory, Pack} from "../evidence/IWindowHistory.sol";

/// @notice keccak256(abi.encode(product)).
type ProductId is bytes32;

/// @notice An insured risk, published once for all pools and buyers.
struct Product {
    FeedId feedId;
    FormulaId formulaId; // which part of the sum insured a value pays
    ProductId insteadId; // counts if there is no evidence; 0: the premium goes back
    uint32 reportSeconds; // from the end of a window to the last moment at which its evidence counts; at least 30 days
    uint8 minEql; // 1…4
    bool acceptsProvisional;
    bool paysAnyReading; // the highest payout of all readings within the window; otherwise that of the whole window
}

/// @notice The result of a window's evidence so far.
// solhint-disable-next-line gas-struct-packing
struct Answer {
    bool isOver; // nothing can change it any more
    bool hasReading; // the fields below are set
    AepId aepId;
    int64 value;
    uint64 payoutWad; // part of the sum insured, 1e18 at most
}

/// @title Insurance products, and their payouts on evidence
/// @notice Holds no money, and nobody can change or withdraw a product.
///
/// | Product | Counts | Is over |
/// |---|---|---|
/// | whole window | the one pack that `CountedEvidence` picks from the window's history | once no other pack can count |
/// | any reading | each final pack within the window; the highest payout is paid, once | 42 days and a challenge window after `reportSeconds`, so that each dispute has ended and everybody had two weeks to settle |
interface ICoverProducts {
    event ProductPublished(ProductId indexed productId, FeedId indexed feedId, bytes product);

    error Products_Unknown(ProductId productId);
    error Products_EqlOutOfRange(uint256 minEql);
    error Products_ReportTooShort(uint256 reportSeconds, uint256 min);
    /// @notice Evidence may still come, or is not final.
    error Products_TooEarly(ProductId productId, uint256 from, uint256 to);
    /// @notice Not final, or not evidence of this product and window.
    error Products_WrongReading(ProductId productId, AepId aepId);

    /// @notice Publishes a product. Its feed and formula must be published in the terms store, and the product that counts instead
    /// must be published here. Anyone can call; a second call has no effect.
    function publish(Product calldata product) external returns (ProductId productId);

    /// @dev Reverts with Products_Unknown.
    function productOf(ProductId productId) external view returns (Product memory);

    /// @notice Reads the evidence of a window. If only brief disputes hold up the answer for a whole window, and the product names no other one,
    /// it has the reading that would count without them, and is not over.
    /// @param pausedSeconds of the registry, that passed before the cover was offered: later pauses extend its deadline
    /// @param packs of a whole window: all its packs, in order. Of any reading: one or more, until it is over
    function answerOf(
        ProductId productId,
        uint40 from,
        uint40 to,
        uint40 pausedSeconds,
        Pack[] calldata packs
    ) external view returns (Answer memory);

    function registry() external view returns (IWindowHistory);

    function termsStore() external view returns (ITermsStore);
}
