// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {TestHarmedCovers} from "./TestHarmedCovers.sol";

/// @dev A book that pays during disputes and is its own products. The test can make its answers expensive, or make it refuse.
contract TestAdvancingCovers is TestHarmedCovers {
    address public bonds;
    mapping(uint256 coverId => uint256) private _advances;
    uint256 private _rounds;
    bool private _refuses;

    error Refused();

    constructor(IERC20 asset_) TestHarmedCovers(asset_) {}

    function setAdvance(uint256 coverId, uint256 assets) external {
        _advances[coverId] = assets;
    }

    function behave(uint256 rounds, bool refuses) external {
        (_rounds, _refuses) = (rounds, refuses);
    }

    function setBonds(address bonds_, address book) external {
        _work();
        if (book == address(this)) bonds = bonds_;
    }

    function products() external view returns (address) {
        return address(this);
    }

    function paidDuringDispute(uint256 coverId) external view returns (uint256) {
        _work();
        return _advances[coverId];
    }

    /// @dev Each round reads a cold slot: 2,100 gas.
    function _work() private view {
        if (_refuses) revert Refused();
        for (uint256 i = 0; i < _rounds; ++i) require(_advances[type(uint128).max + i] == 0);
    }
}
