// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @notice `uint64 weight | 192 bits of a hash`, the weight in the most significant bits.
type SumNode is uint256;

/// @title Merkle-sum tree
/// @notice Each node holds the weight of everything below it. The hash of a leaf commits to its account and salt, the hash of an
/// inner node to its two children with their weights. So the root fixes all weights, and the leaves that can be proved never weigh
/// more together than the root says, whoever built the tree. Two trees with one root would take about 2^96 hashes to find.
/// @dev All leaves are at the same depth, so an inner node is never accepted as a leaf.
library SumTree {
    uint256 private constant WEIGHT_SHIFT = 192;
    uint256 private constant HASH_SHIFT = 64;

    /// @notice The weights add up to more than 64 bits. A sum that wrapped would hide weight.
    error SumTree_TooHeavy();

    /// @notice The weight and the first 192 bits of keccak256(account as a word ‖ salt). An empty place is zero.
    function leafOf(address account, bytes32 salt, uint64 weight) internal pure returns (SumNode) {
        if (weight == 0) return SumNode.wrap(0);
        return _node(weight, uint256(uint160(account)), uint256(salt));
    }

    function weightOf(SumNode node) internal pure returns (uint256) {
        return SumNode.unwrap(node) >> WEIGHT_SHIFT;
    }

    /// @notice The root above neighbouring leaves, or zero if the proof does not fit them.
    /// @param nodes the leaves; overwritten
    /// @param first index of the first leaf
    /// @param proof the missing siblings, from the leaves up; on each level the left one first
    /// @dev Unchecked for gas: `used` and `written` stay below the lengths of their arrays, which bound them.
    function rootOf(
        SumNode[] memory nodes,
        uint256 first,
        SumNode[] calldata proof,
        uint256 depth
    ) internal pure returns (SumNode) {
        uint256 count = nodes.length;
        if (count == 0 || first >> depth != 0) return SumNode.wrap(0);
        unchecked {
            uint256 used;
            for (; count > 1 && depth != 0; --depth) {
                (uint256 read, uint256 written) = (0, 0);
                if (first & 1 == 1) {
                    if (used == proof.length) return SumNode.wrap(0);
                    nodes[written++] = _parentOf(proof[used++], nodes[read++]);
                }
                for (; read + 1 < count; read += 2) nodes[written++] = _parentOf(nodes[read], nodes[read + 1]);
                if (read < count) {
                    if (used == proof.length) return SumNode.wrap(0);
                    nodes[written++] = _parentOf(nodes[read], proof[used++]);
                }
                (count, first) = (written, first >> 1);
            }
            if (count != 1 || proof.length - used != depth) return SumNode.wrap(0);
            return _climb(nodes[0], first, proof[used:]);
        }
    }

    /// @dev One sibling a level: what a single claim spends its gas on, hence in assembly.
    /// @param path bit i says whether the node of level i is a right child
    function _climb(SumNode node, uint256 path, SumNode[] calldata siblings) private pure returns (SumNode root) {
        uint256 weight = weightOf(node); // uncut, so that a sum that wrapped on the way shows at the end
        assembly ("memory-safe") {
            root := node
            path := shl(5, path)
            let at := siblings.offset
            for {
                let end := add(at, shl(5, siblings.length))
            } lt(at, end) {
                at := add(at, 0x20)
            } {
                let sibling := calldataload(at)
                mstore(and(path, 0x20), root)
                mstore(and(not(path), 0x20), sibling)
                path := shr(1, path)
                weight := add(weight, shr(WEIGHT_SHIFT, sibling))
                root := or(shl(WEIGHT_SHIFT, weight), shr(HASH_SHIFT, keccak256(0x00, 0x40)))
            }
        }
        if (weight > type(uint64).max) revert SumTree_TooHeavy();
    }

    function _parentOf(SumNode left, SumNode right) private pure returns (SumNode) {
        unchecked {
            uint256 weight = weightOf(left) + weightOf(right);
            if (weight > type(uint64).max) revert SumTree_TooHeavy();
            return _node(weight, SumNode.unwrap(left), SumNode.unwrap(right));
        }
    }

    function _node(uint256 weight, uint256 left, uint256 right) private pure returns (SumNode node) {
        assembly ("memory-safe") {
            mstore(0x00, left)
            mstore(0x20, right)
            node := or(shl(WEIGHT_SHIFT, weight), shr(HASH_SHIFT, keccak256(0x00, 0x40)))
        }
    }
}
