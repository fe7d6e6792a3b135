// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {ICoverPools} from "../../cover/ICoverPools.sol";
import {ICoverProducts, Part, Product, ProductId} from "../../cover/ICoverProducts.sol";
import {ComponentId, IComponentRegistry} from "../../registry/IComponentRegistry.sol";

/// @title The models on which a pool's offers can pay
/// @dev A pool's opener decides how long the loops are. Only the proposal to endorse that pool runs them.
library OfferedModels {
    error Rails_NoOffers(uint256 poolId);
    error Rails_TooManyModels(uint256 poolId, uint256 most);

    uint256 private constant MOST_MODELS = 16;
    uint256 private constant FIRST_COVER = 2;
    uint256 private constant INDEX_MASK = type(uint16).max;

    struct Found {
        uint256 poolId;
        ICoverProducts products;
        IComponentRegistry components;
        bytes32[MOST_MODELS] models;
        uint256 count;
    }

    /// @return models each once, at least one. 0 stands for feeds that are linked to no model
    function ofPool(
        ICoverPools pools,
        uint256 poolId,
        address components
    ) internal view returns (bytes32[] memory models) {
        // otherwise the walk could begin after an offer
        if (poolId & INDEX_MASK != 0) revert Rails_NoOffers(poolId);
        Found memory found;
        (found.poolId, found.products, found.components) = (poolId, pools.products(), IComponentRegistry(components));
        for (uint256 coverId = poolId + FIRST_COVER; ; ++coverId) {
            ProductId productId = pools.offeredProductOf(coverId);
            if (ProductId.unwrap(productId) == 0) break;
            Part[] memory parts = found.products.basketOf(productId).parts;
            if (parts.length == 0) _addProduct(found, productId);
            for (uint256 i = 0; i < parts.length; ++i) _addProduct(found, parts[i].productId);
        }
        if (found.count == 0) revert Rails_NoOffers(poolId);
        models = new bytes32[](found.count);
        for (uint256 i = 0; i < models.length; ++i) models[i] = found.models[i];
    }

    /// @dev With its fallbacks.
    function _addProduct(Found memory found, ProductId productId) private view {
        while (ProductId.unwrap(productId) != 0) {
            Product memory product = found.products.productOf(productId);
            _add(found, ComponentId.unwrap(found.components.modelOf(product.feedId)));
            productId = product.insteadId;
        }
    }

    function _add(Found memory found, bytes32 model) private pure {
        for (uint256 i = 0; i < found.count; ++i) {
            if (found.models[i] == model) return;
        }
        if (found.count == MOST_MODELS) revert Rails_TooManyModels(found.poolId, MOST_MODELS);
        found.models[found.count++] = model;
    }
}
