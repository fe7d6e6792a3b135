// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

/// @title A token that behaves as USDT on Ethereum; anyone mints
/// @notice Its transfers and approvals return nothing. It refuses to change one non-zero allowance to another, has no `permit`,
/// reverts without a reason, and returns `decimals` as a uint256.
contract TetherLike {
    uint256 public constant decimals = 6;

    mapping(address account => uint256) public balanceOf;
    mapping(address owner => mapping(address spender => uint256)) public allowance;
    uint256 public totalSupply;
    string public name = "Test dollar";
    string public symbol = "nxUSD"; // so that it can stand in for the test token

    event Transfer(address indexed from, address indexed to, uint256 value);
    event Approval(address indexed owner, address indexed spender, uint256 value);

    function mint(address to, uint256 assets) external {
        totalSupply += assets;
        balanceOf[to] += assets;
        emit Transfer(address(0), to, assets);
    }

    function approve(address spender, uint256 assets) external {
        if (assets != 0 && allowance[msg.sender][spender] != 0) revert();
        allowance[msg.sender][spender] = assets;
        emit Approval(msg.sender, spender, assets);
    }

    function transfer(address to, uint256 assets) external {
        _move(msg.sender, to, assets);
    }

    function transferFrom(address from, address to, uint256 assets) external {
        uint256 allowed = allowance[from][msg.sender];
        if (allowed < assets) revert();
        if (allowed != type(uint256).max) allowance[from][msg.sender] = allowed - assets;
        _move(from, to, assets);
    }

    function _move(address from, address to, uint256 assets) private {
        if (balanceOf[from] < assets) revert();
        balanceOf[from] -= assets;
        balanceOf[to] += assets;
        emit Transfer(from, to, assets);
    }
}
