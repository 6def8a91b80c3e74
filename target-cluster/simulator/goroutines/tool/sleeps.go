package main

import "go/ast"

// watchSleeps lets the package hook prolong sleeps and timers.
func (w *workspace) watchSleeps(s *source) {
	ast.Inspect(s.tree, func(node ast.Node) bool {
		call, isCall := node.(*ast.CallExpr)
		if !isCall || len(call.Args) == 0 {
			return true
		}
		function, isSelector := call.Fun.(*ast.SelectorExpr)
		if !isSelector {
			return true
		}
		// Only variables have an object.
		receiver, isName := function.X.(*ast.Ident)
		isTimePackage := isName && receiver.Name == "time" && receiver.Obj == nil
		switch name := function.Sel.Name; {
		case isTimePackage && (name == "Sleep" || name == "After" || name == "AfterFunc" || name == "NewTimer"):
			s.insert(call.Lparen+1, "labryshook.SleepTime(%d,", w.site(s, call))
			s.replace(call.Args[0].End(), call.Args[0].End(), ")")
		case name == "Reset" && len(call.Args) == 1:
			s.insert(call.Pos(), "labryshook.TimerReset(%d,", w.site(s, call))
			s.replace(call.Lparen, call.Lparen, ")")
		}
		return true
	})
}
