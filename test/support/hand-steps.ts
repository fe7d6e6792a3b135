/** The single commands and files that `nexus deploy apply` replaces. Users' scripts still have them. By step and language. */
export const HAND_STEPS: Record<string, Record<string, string[]>> = {
  Parameters: {
    json: [
      `{
  "version": 2,
  "name": "Kisumu",
  "asset": "0x1c7D4B196Cb0C7B01d743Fbc6116a902379C7238",
  "challengeWindow": "3 days",
  "complaints": { "answer": "10 days", "bond": "5 USDC" }
}
`,
    ],
  },
  '1. An account': {
    sh: [
      `nexus deploy key deployer
export NEXUS_RPC=$RPC_URL NEXUS_MANIFEST=manifest.json
export NEXUS_KEYSTORE=deployer/keystore.json NEXUS_PASSPHRASE=deployer/passphrase
`,
    ],
  },
  '2. The contracts': {
    json: ['{ "version": 2, "preset": "testnet" }\n'],
    sh: [
      `nexus deploy --parameters parameters.json --dry-run
nexus deploy --parameters parameters.json
`,
    ],
  },
  '3. The operators': {
    csv: [
      `date,rain
2027-02-28,0.0
`,
    ],
    sh: [
      `nexus operator init --dir operator-1 --url http://127.0.0.1:7421 --source village-rain=rain.csv
nexus operator init --dir operator-2 --url http://127.0.0.1:7422 --source village-rain=rain.csv
nexus operator init --dir operator-3 --url http://127.0.0.1:7423 --source village-rain=rain.csv
nexus operator init --dir operator-4 --url http://127.0.0.1:7424 --source village-rain=rain.csv
nexus deploy operators operator-*/operator.json
`,
      `nexus operator peers operator-*/operator.json --config operator-1/relayer.json
nexus operator peers operator-*/operator.json --config operator-2/relayer.json
nexus operator peers operator-*/operator.json --config operator-3/relayer.json
nexus operator peers operator-*/operator.json --config operator-4/relayer.json
`,
      `nexus observatory init --operator operator-1
nexus keeper init
`,
      `nexus relayer --config operator-1/relayer.json &
nexus relayer --config operator-2/relayer.json &
nexus relayer --config operator-3/relayer.json &
nexus relayer --config operator-4/relayer.json &
nexus observatory --config observatory/observatory.json &
nexus keeper --config keeper/keeper.json &
`,
    ],
  },
  '4. The cover': {
    json: [
      `{ "version": 1,
  "feed": { "model": "rain-sum-extreme", "modelVersion": "1.1.0", "params": { "days": 1 }, "datasetVersion": "2027", "decimals": 1,
    "source": { "adapter": "csv", "dataset": "village-rain", "options": {} }, "uncertainty": null },
  "xDecimals": 1, "formula": { "rounding": "down", "knots": [{ "x": "20 mm", "below": "0 %", "at": "100 %", "above": "100 %" }] },
  "asset": "$ASSET", "coverAssets": "1000000000", "window": { "from": "2027-03-02T00:00:00Z", "to": "2027-03-03T00:00:00Z" },
  "minEql": 1, "waitingSeconds": 0, "reportingDeadline": "2027-09-30T00:00:00Z" }
`,
      `{ "version": 1, "asset": "nxUSD", "manager": "$DEPLOYER", "startsAt": "2027-03-01T12:00:00Z",
  "complaintBond": "500 nxUSD", "sources": { "village-rain": "rain.csv" },
  "offers": [{ "terms": "terms.json", "premiumPercent": 5 }] }
`,
    ],
    sh: [
      'nexus pool create pool.json\n',
      'nexus pool deposit $POOL --amount "100000 nxUSD"\n',
      // The operators start after the sale.
      'nexus pool buy $POOL --offer 0 --amount "1000 nxUSD" --holder $HOLDER --allow-unmeasured\n',
    ],
  },
  '5. The payout': {
    sh: ['echo 2027-03-02,31.5 >> rain.csv\n', 'nexus pool audit $POOL\n'],
  },
  'Rounds and complaints': {
    sh: [
      'nexus credential issue $ARBITERS --until 2030-03-01 --reason "certified mediators"\n',
      'nexus deploy mint $ARBITERS --amount "500 nxUSD"\n',
      'nexus complaint arbiters join --key-env ARBITER_KEY\n',
      'nexus complaint arbiters enlist $ARBITER\n',
    ],
  },
  '6. The six institutions': {
    json: [
      `{ "version": 1, "disputeBond": "500 nxUSD",
  "seats": [
    { "name": "Ministry of Agriculture", "owner": "$SEAT_0", "until": "2029-01-31" },
    { "name": "City of Kisumu", "owner": "$SEAT_1", "until": "2029-03-31" },
    { "name": "Farmers' union", "owner": "$SEAT_2", "until": "2029-05-31" },
    { "name": "University", "owner": "$SEAT_3", "until": "2029-07-31" },
    { "name": "Weather service", "owner": "$SEAT_4", "until": "2029-09-30" },
    { "name": "Cooperative bank", "owner": "$SEAT_5", "until": "2029-11-30" }] }
`,
    ],
    sh: [
      `nexus deploy hand-over seats.json --dry-run
nexus deploy hand-over seats.json
`,
    ],
  },
  'A second chain': {
    sh: [
      `nexus operator init --keys-of operator-1 --dir second-1 --url http://127.0.0.1:7431 --source village-rain=rain.csv --rpc $SECOND_RPC_URL --manifest second.json
nexus operator init --keys-of operator-2 --dir second-2 --url http://127.0.0.1:7432 --source village-rain=rain.csv --rpc $SECOND_RPC_URL --manifest second.json
nexus operator init --keys-of operator-3 --dir second-3 --url http://127.0.0.1:7433 --source village-rain=rain.csv --rpc $SECOND_RPC_URL --manifest second.json
nexus operator init --keys-of operator-4 --dir second-4 --url http://127.0.0.1:7434 --source village-rain=rain.csv --rpc $SECOND_RPC_URL --manifest second.json
nexus operator peers second-*/operator.json --config second-1/relayer.json
nexus operator peers second-*/operator.json --config second-2/relayer.json
nexus operator peers second-*/operator.json --config second-3/relayer.json
nexus operator peers second-*/operator.json --config second-4/relayer.json
`,
    ],
  },
}
