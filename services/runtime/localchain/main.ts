// The command that the docs of releases name.
import '../src/localchain/main.ts'
