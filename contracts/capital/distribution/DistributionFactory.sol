// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";

import {ICommonsInflow} from "../../funding/commons/ICommonsInflow.sol";
import {Distribution} from "./Distribution.sol";
import {DistributionTerms, LATE_CLAIM_SECONDS} from "./IDistribution.sol";
import {IDistributionFactory} from "./IDistributionFactory.sol";
import {SumTree} from "./SumTree.sol";

/// @title Opens distributions
contract DistributionFactory is IDistributionFactory {
    uint256 private constant MAX_DEPTH = 32;

    /// @inheritdoc IDistributionFactory
    ICommonsInflow public immutable commons;
    address private immutable CODE;

    constructor(ICommonsInflow commons_) {
        commons = commons_;
        DistributionTerms memory none;
        CODE = address(new Distribution(commons_, none));
    }

    /// @inheritdoc IDistributionFactory
    function open(DistributionTerms calldata terms) external returns (address distribution) {
        if (SumTree.weightOf(terms.root) == 0) revert Distributions_EmptyList();
        if (terms.depth > MAX_DEPTH) revert Distributions_TooDeep(terms.depth, MAX_DEPTH);
        distribution = addressOf(terms);
        if (distribution.code.length != 0) return distribution;
        Clones.cloneDeterministicWithImmutableArgs(CODE, abi.encode(terms), 0);
        Distribution(distribution).initialize();
        emit DistributionOpened(distribution, terms.asset, terms.root, terms.depth, terms.claimsEndAt);
    }

    /// @inheritdoc IDistributionFactory
    function addressOf(DistributionTerms calldata terms) public view returns (address) {
        return Clones.predictDeterministicAddressWithImmutableArgs(CODE, abi.encode(terms), 0);
    }

    /// @inheritdoc IDistributionFactory
    /// @dev The first contract that the distribution creates: keccak256(rlp([distribution, 1])).
    function holderOf(DistributionTerms calldata terms) external view returns (address) {
        return address(uint160(uint256(keccak256(abi.encodePacked(hex"d694", addressOf(terms), hex"01")))));
    }

    /// @inheritdoc IDistributionFactory
    function lateClaimSeconds() external pure returns (uint256) {
        return LATE_CLAIM_SECONDS;
    }
}
