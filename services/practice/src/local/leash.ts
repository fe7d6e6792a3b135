import '@nexus/runtime/leash'
