// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

import {CodeData} from "../capital/CodeData.sol";
import {FormulaId, ITermsStore} from "../capital/ITermsStore.sol";
import {FeedId} from "../evidence/IEvidenceRegistry.sol";
import {IWindowHistory} from "../evidence/IWindowHistory.sol";
import {IExpiringPause} from "../safety/IExpiringPause.sol";
import {SalesBrake} from "../safety/SalesBrake.sol";
import {Basket, ICoverProducts, Part, Product, ProductId, Windows} from "./ICoverProducts.sol";
import {ProductEvidence} from "./ProductEvidence.sol";

/// @title Publishing products, and whether they can be sold
/// @dev It holds the brake of `CoverPools`, which has no room for one.
abstract contract ProductCatalogue is ICoverProducts, SalesBrake {
    /// @dev Two pointers to `CodeData`, so that a purchase reads only the short one.
    struct StoredBasket {
        address templates; // formula and feed of each product and fallback, packed
        address content; // abi.encode(Basket)
    }

    /// @dev Pauses, disputes and a missing committee delay a deadline by at most this.
    uint256 internal constant MAX_DELAY_SECONDS = 180 days;
    /// @dev The least time that a fallback has after the deadline of the product that it replaces.
    uint256 internal constant FALLBACK_SECONDS = 30 days;
    /// @dev The registry's longest challenge window.
    uint256 private constant MAX_CHALLENGE_SECONDS = 30 days;
    uint256 private constant MIN_REPORT_SECONDS = 30 days;
    uint256 private constant MAX_PARTS = 32;
    /// @dev Closing a cover reads all its windows in one transaction.
    uint256 private constant MAX_WINDOWS = 400;

    /// @inheritdoc ICoverProducts
    IWindowHistory public immutable registry;
    /// @inheritdoc ICoverProducts
    ITermsStore public immutable termsStore;

    mapping(ProductId => Product) private _products;
    mapping(ProductId => Windows) private _windows;
    mapping(ProductId => StoredBasket) private _baskets;

    constructor(IWindowHistory registry_, ITermsStore termsStore_) SalesBrake(address(registry_)) {
        (registry, termsStore) = (registry_, termsStore_);
    }

    /// @inheritdoc ICoverProducts
    function publish(Product calldata product) external returns (ProductId productId) {
        return _publish(product, Windows(1 days, 1 days), abi.encode(product));
    }

    /// @inheritdoc ICoverProducts
    function publishWithWindows(
        Product calldata product,
        Windows calldata windows
    ) external returns (ProductId productId) {
        if (!product.paysAnyReading || windows.stepSeconds == 0)
            revert Products_BadWindows(windows.lengthSeconds, windows.stepSeconds);
        return _publish(product, windows, abi.encode(product, windows));
    }

    /// @inheritdoc ICoverProducts
    function publishBasket(Basket calldata basket) external returns (ProductId productId) {
        bytes memory text = abi.encode(basket);
        productId = ProductId.wrap(keccak256(text));
        if (_baskets[productId].templates != address(0)) return productId;
        if (basket.parts.length == 0 || basket.parts.length > MAX_PARTS)
            revert Products_PartCount(basket.parts.length, MAX_PARTS);
        if (basket.limit == 0) revert Products_ZeroLimit();
        bytes memory templates;
        uint256 windows;
        for (uint256 i = 0; i < basket.parts.length; ++i) {
            if (basket.parts[i].limit == 0) revert Products_ZeroLimit();
            windows = _addWindows(windows, basket.parts[i]);
            templates = bytes.concat(templates, _templatesOf(basket.parts[i].productId));
        }
        _requireListed(templates);
        _baskets[productId] = StoredBasket(CodeData.write(templates), CodeData.write(text));
        emit BasketPublished(productId, text);
    }

    /// @inheritdoc ICoverProducts
    function publishDocument(bytes calldata document) external {
        emit DocumentPublished(keccak256(document), document);
    }

    /// @inheritdoc ICoverProducts
    function requireOffer(ProductId productId, uint40 from, uint40 to) external view {
        if (pausedUntil() == FOR_EVER) revert Brake_Ended();
        Part[] memory parts = basketOf(productId).parts;
        if (parts.length == 0) {
            _addWindows(0, Part(productId, from, to, 0));
        } else {
            (uint256 first, uint256 last) = (type(uint256).max, 0);
            for (uint256 i = 0; i < parts.length; ++i)
                (first, last) = (Math.min(first, parts[i].from), Math.max(last, parts[i].to));
            if (from != first || to != last) revert Products_WrongPeriod(productId, from, to);
        }
        _requireListed(_allTemplatesOf(productId));
    }

    /// @inheritdoc ICoverProducts
    function requireOnSale(ProductId productId) external view {
        requireSalesOpen();
        // the registry's own pause stops no sale, but it stands still for ever while it has no committee
        if (IExpiringPause(address(registry)).pausedUntil() == FOR_EVER) revert Products_NoCommittee();
        _requireListed(_allTemplatesOf(productId));
    }

    /// @inheritdoc ICoverProducts
    function productOf(ProductId productId) public view returns (Product memory product) {
        product = _products[productId];
        if (product.minEql == 0) revert Products_Unknown(productId);
    }

    /// @inheritdoc ICoverProducts
    function windowsOf(ProductId productId) public view returns (Windows memory) {
        return _windows[productId];
    }

    /// @inheritdoc ICoverProducts
    function basketOf(ProductId productId) public view returns (Basket memory basket) {
        if (_products[productId].minEql != 0 || _baskets[productId].content == address(0)) return basket;
        return abi.decode(CodeData.read(_baskets[productId].content), (Basket));
    }

    function _publish(
        Product calldata product,
        Windows memory windows,
        bytes memory text
    ) private returns (ProductId productId) {
        productId = ProductId.wrap(keccak256(text));
        if (_products[productId].minEql != 0) return productId;
        termsStore.feedPublishedIn(product.feedId); // reverts if unknown, as the next one
        termsStore.formulaOf(product.formulaId);
        _requireTimeForFallbacks(product);
        if (product.minEql == 0 || product.minEql > 4) revert Products_EqlOutOfRange(product.minEql);
        if (product.reportSeconds < MIN_REPORT_SECONDS)
            revert Products_ReportTooShort(product.reportSeconds, MIN_REPORT_SECONDS);
        _requireListed(abi.encode(product.formulaId, product.feedId));
        _products[productId] = product;
        if (product.paysAnyReading) _windows[productId] = windows;
        emit ProductPublished(productId, product.feedId, text);
    }

    /// @dev A fallback has its own cutoff. Evidence that comes in the last second of its turn must be final by then.
    function _requireTimeForFallbacks(Product memory product) private view {
        uint256 finalSeconds = product.reportSeconds + MAX_CHALLENGE_SECONDS;
        while (ProductId.unwrap(product.insteadId) != 0) {
            product = productOf(product.insteadId);
            finalSeconds += FALLBACK_SECONDS;
            if (product.reportSeconds + MAX_DELAY_SECONDS < finalSeconds)
                revert Products_ReportTooShort(product.reportSeconds, finalSeconds - MAX_DELAY_SECONDS);
        }
    }

    /// @dev Adds the windows of a part's product and of its fallbacks.
    function _addWindows(uint256 total, Part memory part) private view returns (uint256) {
        ProductId id = part.productId;
        do {
            Product memory product = productOf(id);
            uint256 windows = ProductEvidence.countWindows(part, _windows[id]);
            if (windows == 0) revert Products_WrongPeriod(id, part.from, part.to);
            total += windows;
            if (total > MAX_WINDOWS) revert Products_TooManyWindows(total, MAX_WINDOWS);
            id = product.insteadId;
        } while (ProductId.unwrap(id) != 0);
        return total;
    }

    function _allTemplatesOf(ProductId productId) private view returns (bytes memory) {
        // a single product's feed is read anyway, so this order saves its buyers a slot
        bool isSingle = FeedId.unwrap(_products[productId].feedId) != 0;
        address pointer = isSingle ? address(0) : _baskets[productId].templates;
        return pointer == address(0) ? _templatesOf(productId) : CodeData.read(pointer);
    }

    function _templatesOf(ProductId productId) private view returns (bytes memory templates) {
        for (ProductId id = productId; ProductId.unwrap(id) != 0; id = _products[id].insteadId)
            templates = abi.encodePacked(templates, _products[id].formulaId, _products[id].feedId);
    }

    /// @dev Feed 0 stands for a formula with any feed.
    function _requireListed(bytes memory templates) private view {
        for (uint256 end = 64; end <= templates.length; end += 64) {
            FormulaId formulaId;
            FeedId feedId;
            assembly ("memory-safe") {
                formulaId := mload(add(templates, sub(end, 32)))
                feedId := mload(add(templates, end))
            }
            if (
                termsStore.isTemplateWithdrawn(formulaId, feedId) ||
                termsStore.isTemplateWithdrawn(formulaId, FeedId.wrap(0))
            ) revert Products_Delisted(formulaId, feedId);
        }
    }
}
