// The command that the docs of releases name.
import '../src/packs/pin.ts'
