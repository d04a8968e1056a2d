"""Compiles a file again, with probes that tell assertions.py what each statement evaluates."""

import ast
import re
from dataclasses import dataclass, field
from typing import Any, Iterator

OBSERVER = "__lockstep__"

Variable = tuple[object, str]  # the function or file that it belongs to, and its name
_Function = ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda
_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef, ast.Lambda)
_ASSERTS = r"_?(assert|expect|should|must|verify|check)([A-Z_]\w*)?"
_PREFIXES = ("should", "must", "check")
_FAILS = r"fail|fail_?[A-Z_]\w*"


@dataclass
class Probe:
    """Surrounds the expression of one statement."""

    file: str
    line: int
    uses: list[Variable] = field(default_factory=list)
    assigns: list[Variable] = field(default_factory=list)
    changes: list[Variable] = field(default_factory=list)  # in place, or in the body of this `if` or loop
    is_assertion: bool = False
    is_result: bool = False
    asserts_until: int = 0  # the last line of a loop that has an assertion


def _called(node: ast.AST | None) -> str:
    """The name of the function that an expression calls."""
    call = node.value if isinstance(node, ast.Await) else node
    return str(getattr(call.func, "attr", "") or getattr(call.func, "id", "")) if isinstance(call, ast.Call) else ""


def _links(node: ast.expr) -> Iterator[ast.expr]:
    """The calls and attributes of `a(b).c.d(e)`, from the outside in, and at last `a`."""
    yield node
    if isinstance(node, (ast.Await, ast.Attribute, ast.Call)):
        yield from _links(node.func if isinstance(node, ast.Call) else node.value)


def is_assertion(node: ast.AST) -> bool:
    """Also a statement such as `mock.assert_called()`, `assert_that(a).is_empty()` or `a.should.equal(b)`."""
    if not isinstance(node, ast.Expr):
        return isinstance(node, ast.Assert)
    return any(re.fullmatch(_ASSERTS, _called(link)) or getattr(link, "attr", getattr(link, "id", "")) in _PREFIXES
               for link in _links(node.value))


def raises(node: ast.stmt) -> bool:
    """Also by a call such as `pytest.fail()`. To pass an exception on does not count."""
    if isinstance(node, ast.Raise):
        return node.exc is not None
    return isinstance(node, ast.Expr) and bool(re.fullmatch(_FAILS, _called(node.value)))


def _fails(node: ast.stmt) -> bool:
    value = getattr(node, "test" if isinstance(node, ast.Assert) else "value", None)
    is_false = isinstance(node, (ast.Assert, ast.Return)) and isinstance(value, ast.Constant) and value.value is False
    return is_false or isinstance(node, ast.Raise) or bool(re.fullmatch(_FAILS, _called(value)))


def _conjuncts(test: ast.expr) -> list[ast.expr]:
    is_and = isinstance(test, ast.BoolOp) and isinstance(test.op, ast.And)
    return [part for value in getattr(test, "values") for part in _conjuncts(value)] if is_and else [test]


def _own_nodes(node: ast.AST) -> Iterator[ast.AST]:
    """Without those of the functions in it."""
    for child in ast.iter_child_nodes(node):
        yield child
        if not isinstance(child, _FUNCTIONS):
            yield from _own_nodes(child)


def _named(node: ast.AST, context: type[ast.expr_context]) -> list[str]:
    if isinstance(node, ast.pattern) and issubclass(ast.Store, context):
        return [name for name in (getattr(node, "name", None), getattr(node, "rest", None)) if name]
    return [node.id] if isinstance(node, ast.Name) and isinstance(node.ctx, context) else []


def names_in(node: ast.AST, context: type[ast.expr_context] = ast.expr_context) -> list[str]:
    return [name for one in ast.walk(node) for name in _named(one, context)]


def _changed_in(node: ast.AST) -> Iterator[str]:
    """The `a` of `a.b = 1`, `a[k] = 1` and `a.append(1)`, and of `fill(a)` for a statement that only calls."""
    for one in [node, *_own_nodes(node)]:
        parts: list[Any] = []
        if isinstance(one, (ast.Attribute, ast.Subscript)) and not isinstance(one.ctx, ast.Load):
            parts = [one]
        elif isinstance(one, ast.Expr) and not is_assertion(one) and _called(one.value) not in ("", "print"):
            call: Any = one.value.value if isinstance(one.value, ast.Await) else one.value
            parts = [call.func] if isinstance(call.func, ast.Attribute) else call.args
        for part in parts:
            while isinstance(part, (ast.Attribute, ast.Subscript, ast.Call)):
                part = part.func if isinstance(part, ast.Call) else part.value
            if isinstance(part, ast.Name):
                yield part.id


def _observe(method: str, at: ast.AST, *arguments: ast.expr) -> ast.expr:
    call = ast.Call(ast.Attribute(ast.Name(OBSERVER, ast.Load()), method, ast.Load()), list(arguments), [])
    return ast.copy_location(call, at)


def _value(node: ast.expr) -> ast.expr:
    return node if isinstance(node, ast.Starred) else _observe("value", node, node)


def _tested(node: ast.expr) -> ast.expr:
    """Observes what decides a condition. The operands of comparisons are observed in any statement."""
    if isinstance(node, ast.BoolOp):
        node.values = list(map(_tested, node.values))
    elif isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.Not):
        node.operand = _tested(node.operand)
    elif not isinstance(node, ast.Compare):
        _observe_chain(node)
        return _value(node)
    return node


def _observe_chain(node: ast.expr) -> None:
    """Observes what the calls of a chain are given, and what stands before a `should`."""
    for link in list(_links(node)):
        if isinstance(link, ast.Call):
            link.args = list(map(_value, link.args))
            for keyword in link.keywords:
                keyword.value = _value(keyword.value)
        elif isinstance(link, ast.Attribute) and link.attr.startswith(("should", "must")):
            link.value = _value(link.value)


class Prober(ast.NodeTransformer):
    """Appends to `probes`, and refers to them by their index."""

    def __init__(self, file: str, probes: list[Probe]) -> None:
        self._file = file
        self._probes = probes
        self._scopes: list[tuple[_Function, set[str]]] = []
        self._conditions: list[Variable] = []  # under which the present statement runs
        self._statement_call: object = None

    def _variables(self, names: Any) -> list[Variable]:
        return [(next((scope for scope, own in reversed(self._scopes) if name in own), self._file), name)
                for name in names]

    def _add(self, line: int, **fields: Any) -> ast.expr:
        self._probes.append(Probe(self._file, line, **fields))
        return ast.Constant(len(self._probes) - 1)

    def _probed(self, node: ast.expr, *, assigns: list[Variable] | None = None, **fields: Any) -> ast.expr:
        names = names_in(node, ast.Load)
        asserts = fields.pop("is_assertion", False) and bool(names)
        number = self._add(node.lineno, uses=self._variables(names) + ([] if asserts else self._conditions),
                           assigns=(assigns or []) + self._variables(names_in(node, ast.Store)), is_assertion=asserts,
                           **fields)
        return _observe("end", node, _observe("begin", node, number), self.visit(_tested(node) if asserts else node))

    def _function(self, node: _Function) -> _Function:
        parameters = [one.arg for one in ast.walk(node.args) if isinstance(one, ast.arg)]
        nodes = list(_own_nodes(node))
        own = {name for one in nodes for name in _named(one, ast.Store)}
        own.difference_update(*(one.names for one in nodes if isinstance(one, (ast.Global, ast.Nonlocal))))
        self._scopes.append((node, own.union(parameters)))
        conditions, self._conditions = self._conditions, []
        enter = _observe("enter", node, self._add(node.lineno, assigns=self._variables(parameters)))
        if isinstance(node, ast.Lambda):
            node.body = ast.copy_location(ast.BoolOp(ast.Or(), [enter, self._probed(node.body, is_result=True)]), node)
        else:
            node.body = [ast.copy_location(ast.Expr(enter), node), *map(self.visit, node.body)]
        self._conditions = conditions
        self._scopes.pop()
        return node

    visit_FunctionDef = visit_AsyncFunctionDef = visit_Lambda = _function

    def visit_Call(self, node: ast.Call) -> ast.AST:
        is_statement = node is self._statement_call
        self.generic_visit(node)
        if getattr(getattr(node.func, "value", None), "id", "") != OBSERVER:
            node.func = _observe("callee", node.func, node.func, ast.Constant(is_statement))
        return node

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        self.generic_visit(node)
        node.left, node.comparators = _value(node.left), list(map(_value, node.comparators))
        return node

    def visit_IfExp(self, node: ast.IfExp) -> ast.AST:
        """Its condition, such as whether a connection exists yet, is not what is asserted."""
        node.body, node.orelse = self.visit(node.body), self.visit(node.orelse)
        return node

    def visit_Assert(self, node: ast.Assert) -> ast.AST:
        parts = [self._probed(part, is_assertion=True) for part in _conjuncts(node.test)]
        node.test = parts[0] if len(parts) == 1 else ast.copy_location(ast.BoolOp(ast.And(), parts), node)
        return node

    def _simple(self, node: Any) -> Any:
        if node.value is None or not self._scopes:
            return node
        if isinstance(node, ast.Expr):
            self._statement_call = node.value.value if isinstance(node.value, ast.Await) else node.value
        stored, changes = self._variables(names_in(node, ast.Store)), self._variables(_changed_in(node))
        if isinstance(node, ast.AugAssign):
            stored, changes = [], changes + stored
        node.value = self._probed(node.value, assigns=stored, changes=changes, is_assertion=is_assertion(node),
                                  is_result=isinstance(node, ast.Return))
        return node

    visit_Assign = visit_AnnAssign = visit_AugAssign = visit_Expr = visit_Return = _simple

    def _branching(self, node: Any) -> Any:
        part = next(name for name in ("test", "iter", "subject") if hasattr(node, name))
        blocks = [case.body for case in getattr(node, "cases", ())] or [node.body, node.orelse]
        is_loop = part == "iter"
        setattr(node, part, self._probed(
            getattr(node, part), assigns=[condition := (node, "")],
            changes=self._variables([*names_in(node, ast.Store), *_changed_in(node)]),
            is_assertion=isinstance(node, ast.If) and any(_fails(one) for block in blocks for one in block),
            asserts_until=node.end_lineno if is_loop and any(map(is_assertion, _own_nodes(node))) else 0))
        self._conditions.append(condition)
        for block in blocks:
            block[:] = map(self.visit, block)
        self._conditions.pop()
        return node

    visit_If = visit_While = visit_For = visit_AsyncFor = visit_Match = _branching

    def visit_withitem(self, node: ast.withitem) -> ast.AST:
        stored = self._variables(names_in(node, ast.Store))
        node.context_expr = self._probed(node.context_expr, assigns=stored)
        return node
