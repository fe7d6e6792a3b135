// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {CaseId} from "./IGrievanceRail.sol";

/// @notice An account of the ledger: a person's, whose number is their address, or one with a purpose, whose number is a hash.
type AccountId is bytes32;

/// @title The accounts of the ledger
library Accounts {
    /// @notice The account that pays arbiters where nobody else owes their fee.
    AccountId internal constant RESERVE = AccountId.wrap(keccak256("reserve"));

    /// @notice The account that a person can withdraw from.
    function person(address owner) internal pure returns (AccountId) {
        return AccountId.wrap(bytes32(uint256(uint160(owner))));
    }

    function filingBond(CaseId caseId) internal pure returns (AccountId) {
        return AccountId.wrap(keccak256(abi.encode("filing", caseId)));
    }

    function appealBond(CaseId caseId) internal pure returns (AccountId) {
        return AccountId.wrap(keccak256(abi.encode("appeal", caseId)));
    }

    /// @notice The account of the bonds lost in a case; the rest after its arbiters' fees goes to the commons.
    function forfeits(CaseId caseId) internal pure returns (AccountId) {
        return AccountId.wrap(keccak256(abi.encode("forfeits", caseId)));
    }

    function arbiterBond(address arbiter) internal pure returns (AccountId) {
        return AccountId.wrap(keccak256(abi.encode("arbiter", arbiter)));
    }

    function respondentBond(address respondent) internal pure returns (AccountId) {
        return AccountId.wrap(keccak256(abi.encode("respondent", respondent)));
    }
}
