// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";

/// @title A list of addresses, stored as contract code
/// @dev An address costs 4,000 gas as code, and 22,100 in a slot. A Merkle root would be cheaper still, but then a phone
/// needs the whole list, or a server, to prove one letter.
library LetterKeys {
    struct Page {
        address code;
        uint32 firstId;
    }

    uint256 internal constant KEY_BYTES = 20;
    uint256 internal constant MAX_PAGE_KEYS = 1_200; // EIP-170

    function append(Page[] storage pages, uint32 firstId, bytes calldata keys) internal {
        // PUSH2 size, DUP1, PUSH1 10, PUSH0, CODECOPY, PUSH0, RETURN. The page begins with STOP.
        bytes memory creation = abi.encodePacked(hex"61", uint16(keys.length + 1), hex"80600a5f395ff300", keys);
        pages.push(Page(Create2.deploy(0, bytes32(uint256(firstId)), creation), firstId));
    }

    /// @param id the caller has checked that it is in the list
    function keyOf(Page[] storage pages, uint32 id) internal view returns (address key) {
        (uint256 low, uint256 high) = (0, pages.length);
        while (high - low > 1) {
            uint256 middle = (low + high) / 2;
            if (pages[middle].firstId <= id) low = middle;
            else high = middle;
        }
        address code = pages[low].code;
        uint256 offset = 1 + KEY_BYTES * (id - pages[low].firstId);
        assembly ("memory-safe") {
            extcodecopy(code, 0, offset, 32)
            key := shr(96, mload(0))
        }
    }
}
