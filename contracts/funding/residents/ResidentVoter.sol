// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC1271} from "@openzeppelin/contracts/interfaces/IERC1271.sol";

import {IResidentRegister} from "./IResidentRegister.sol";

/// @title Stands for one resident in rounds
/// @dev Cloned for each resident who votes. It holds nothing and sends nothing.
contract ResidentVoter is IERC1271 {
    IResidentRegister private immutable _register = IResidentRegister(msg.sender);

    /// @dev A round cannot be re-entered. So while its credits are casting, the ballot that it asks about is theirs.
    /// @inheritdoc IERC1271
    function isValidSignature(bytes32, bytes calldata) external view returns (bytes4) {
        return _register.creditsOf(msg.sender).isCasting() ? IERC1271.isValidSignature.selector : bytes4(0xffffffff);
    }
}
