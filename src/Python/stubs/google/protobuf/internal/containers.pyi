from collections.abc import MutableMapping, Sequence

RepeatedCompositeFieldContainer = Sequence
RepeatedScalarFieldContainer = Sequence
ScalarMap = MutableMapping
